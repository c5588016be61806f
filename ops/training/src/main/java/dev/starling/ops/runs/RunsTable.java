package dev.starling.ops.runs;

import static dev.starling.summary.NumberFormats.bytes;
import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.percent;
import static dev.starling.summary.NumberFormats.precise;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.data.text.TextCell;
import dev.starling.ops.text.FactTable;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import java.nio.file.Files;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Formats stored runs as terminal tables, one row per run. Stateless. */
public final class RunsTable {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
  private static final int DATA_WIDTH = 30;

  private RunsTable() {}

  /** Lists the runs, as newline-terminated lines. */
  public static String of(List<StoredRun> runs) {
    return new FactTable<>(runs)
        .words("run", StoredRun::name)
        .words("started", run -> MINUTE.format(run.begun()))
        .words("data", either(summary -> data(summary.run().data()), SitesSummary::scope))
        .words("algorithm", either(summary -> summary.run().algorithm(), sites -> null))
        .figures(
            "learners",
            either(summary -> count(summary.run().learners()), sites -> count(sites.sites())))
        .figures("result", RunsTable::result)
        .figures("size", run -> bytes(run.bytes()))
        .text();
  }

  /** Takes a cell from the kind of results that a run has; null if it has none. */
  private static Function<StoredRun, String> either(
      Function<RunSummary, String> ofRun, Function<SitesSummary, String> ofSites) {
    return run -> run.summary().map(ofRun).or(() -> run.amongSites().map(ofSites)).orElse(null);
  }

  /**
   * Compares the results of finished runs, as newline-terminated lines.
   *
   * @param names the run names, in the order of {@code runs}
   */
  public static String comparing(List<String> names, List<RunSummary> runs) {
    IntFunction<RunIdentity> run = i -> runs.get(i).run();
    return FactTable.ofIndices(runs.size())
        .words("run", names::get)
        .figures("time", i -> run.apply(i).host().equals("virtual") ? "virtual" : "real")
        .counts("learners", i -> run.apply(i).learners())
        .figures("seconds", i -> fixed(run.apply(i).seconds(), 1))
        .counts("updates", i -> run.apply(i).updatesPerLearner())
        .figures("worst %", part(runs, RunSummary::accuracy, it -> percent(it.min())))
        .figures("median %", part(runs, RunSummary::accuracy, it -> percent(it.median())))
        .figures("loss", part(runs, RunSummary::loss, it -> compact(it.median())))
        .figures("consensus", part(runs, RunSummary::consensus, it -> compact(it.rms())))
        .figures("staleness", part(runs, RunSummary::staleness, it -> fixed(it.mean(), 3)))
        .figures("law", part(runs, RunSummary::staleness, it -> fixed(it.law(), 3)))
        .figures("λ", part(runs, RunSummary::gossip, it -> compact(it.rate())))
        .figures("moved", part(runs, RunSummary::gossip, it -> bytes(it.bytes())))
        .figures("end", i -> run.apply(i).exit())
        .text();
  }

  /** Takes a cell from a section of a run's summary; null if the run lacks that section. */
  private static <S> Function<Integer, String> part(
      List<RunSummary> runs, Function<RunSummary, S> section, Function<S, String> figure) {
    return i -> Optional.ofNullable(section.apply(runs.get(i))).map(figure).orElse(null);
  }

  private static String result(StoredRun run) {
    if (run.summary().isPresent() && Files.notExists(RunDirectory.at(run.directory()).model())) {
      return "no model";
    }
    if (run.isFinished()) {
      return either(RunsTable::score, SitesTable::result).apply(run);
    }
    return run.damage().isPresent() ? "corrupt" : "unfinished";
  }

  /** Returns the median learner's accuracy, or else its R², or else its loss. */
  private static String score(RunSummary summary) {
    if (summary.accuracy() != null) {
      return share(summary.accuracy().median());
    }
    if (summary.r2() != null) {
      return "R² " + precise(summary.r2().median());
    }
    return summary.loss() == null ? null : "loss " + compact(summary.loss().median());
  }

  /** Shortens a data source for display; a path is reduced to its file name. */
  private static String data(String source) {
    if (source == null) {
      return null;
    }
    String plain = source.contains("?") ? source.substring(0, source.indexOf('?')) : source;
    // Not by Path, because the run may come from another platform, and Windows refuses "csv:".
    String name = plain.replaceFirst("^.*[/\\\\](?=[^/\\\\])", "").replaceFirst("[/\\\\]+$", "");
    return TextCell.cut(name, DATA_WIDTH);
  }
}

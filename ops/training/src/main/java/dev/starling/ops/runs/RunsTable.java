package dev.starling.ops.runs;

import dev.starling.ops.terminal.AlignedTable;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Formats stored runs as a terminal table, one row per run. Stateless. */
public final class RunsTable {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
  private static final Set<Integer> WORDS = Set.of(0, 1, 2, 3);
  private static final int DATA_WIDTH = 30;

  private RunsTable() {}

  /** Returns the table as newline-terminated lines. */
  public static String of(List<StoredRun> runs) {
    AlignedTable table = new AlignedTable(WORDS);
    table.add(List.of("run", "started", "data", "algorithm", "learners", "result", "size"));
    for (StoredRun run : runs) {
      table.add(
          run.summary()
              .map(summary -> row(run, summary))
              .or(() -> run.amongSites().map(sites -> row(run, sites)))
              .orElseGet(
                  () ->
                      row(
                          run,
                          NumberFormats.ABSENT,
                          NumberFormats.ABSENT,
                          NumberFormats.ABSENT,
                          "unfinished")));
    }
    return table.text();
  }

  private static List<String> row(StoredRun run, SitesSummary sites) {
    return row(
        run,
        sites.scope(),
        NumberFormats.ABSENT,
        NumberFormats.count(sites.sites()),
        SitesTable.result(sites));
  }

  private static List<String> row(StoredRun run, RunSummary summary) {
    RunIdentity ran = summary.run();
    return row(
        run,
        ran.data() == null ? NumberFormats.ABSENT : data(ran.data()),
        ran.algorithm() == null ? NumberFormats.ABSENT : ran.algorithm(),
        NumberFormats.count(ran.learners()),
        result(summary));
  }

  private static List<String> row(
      StoredRun run, String data, String algorithm, String learners, String result) {
    return List.of(
        run.name(),
        MINUTE.format(run.begun()),
        data,
        algorithm,
        learners,
        result,
        NumberFormats.bytes(run.bytes()));
  }

  /** Returns the median learner's accuracy, or else its R², or else its loss. */
  private static String result(RunSummary summary) {
    if (summary.accuracy() != null) {
      return NumberFormats.share(summary.accuracy().median());
    }
    if (summary.r2() != null) {
      return "R² " + NumberFormats.precise(summary.r2().median());
    }
    return summary.loss() == null
        ? NumberFormats.ABSENT
        : "loss " + NumberFormats.compact(summary.loss().median());
  }

  /** Shortens a data source for display; a path is reduced to its file name. */
  private static String data(String source) {
    String plain = source.contains("?") ? source.substring(0, source.indexOf('?')) : source;
    // Not by Path, because the run may come from another platform, and Windows refuses "csv:".
    String name = plain.replaceFirst("^.*[/\\\\](?=[^/\\\\])", "").replaceFirst("[/\\\\]+$", "");
    return name.length() <= DATA_WIDTH ? name : name.substring(0, DATA_WIDTH - 1) + "…";
  }
}

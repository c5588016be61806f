package dev.starling.ops.results;

import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSplit;
import dev.starling.data.Deflated;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RecordedLines;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StoredSplit;
import dev.starling.saved.DataPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Detects that a run's data have changed, by a fingerprint in its {@code versions.txt}. This
 * matters because the same seed holds out different rows once the number of rows changes.
 */
public final class TrainedData {
  private static final String KEY = "data ";

  private TrainedData() {}

  /** Returns the terminated line for {@code versions.txt}. */
  static String line(String fingerprint) {
    return KEY + inOneLine(fingerprint) + "\n";
  }

  /** Replaces line breaks, which class names may contain. */
  private static String inOneLine(String fingerprint) {
    return fingerprint.replaceAll("\\R", " ");
  }

  /**
   * Returns whether a run's {@code versions.txt} has this fingerprint; false if it is unreadable.
   */
  static boolean isSame(Path versions, String fingerprint) {
    try {
      return Files.readAllLines(versions).contains(KEY + inOneLine(fingerprint));
    } catch (IOException noRecord) {
      return false;
    }
  }

  /**
   * Opens a new run with {@code run.from}. No row that the start model was trained on is held out,
   * as far as its run directory tells: on the same data and with the same hold-out options the run
   * keeps the split, and otherwise see {@link TrainedRows#setsToKeep}.
   */
  public static RunAssembly openAsStartModelDid(
      RunDescription run, Function<RunDescription, RunAssembly> opener) {
    Optional<RunDirectory> earlier =
        Optional.of(Path.of(run.from())).filter(Files::exists).flatMap(WarmStart::directoryOf);
    Optional<StoredSplit> stored = earlier.flatMap(StoredSplit::read);
    Optional<DataPlan> same =
        stored.filter(split -> split.hasOptionsOf(run)).map(StoredSplit::plan);
    RunAssembly assembly = opener.apply(withPlan(run, same));
    byte[] drawn = assembly.data().setOfRow();
    byte[] before = stored.map(StoredSplit::plan).orElse(DataPlan.NONE).setOfRow();
    boolean isApplied = same.isPresent() && Arrays.equals(before, drawn);
    if (drawn.length == 0
        || (isApplied && isSame(earlier.orElseThrow().versions(), assembly.dataFingerprint()))) {
      return assembly;
    }
    Optional<DataPlan> kept =
        earlier
            .filter(any -> !run.data().placement().isLocal())
            .flatMap(WarmStart::readRows)
            .map(rows -> rows.setsToKeep(assembly.data(), before, same.isPresent()))
            .filter(sets ->
                hasOther(sets, StratifiedHoldOut.OPEN) && hasOther(sets, StratifiedHoldOut.TRAIN))
            .map(sets -> DataPlan.NONE.withSplit(Deflated.ofDraws(sets)));
    // Other data with as many rows have been given the stored split too.
    return kept.isPresent() || isApplied ? opener.apply(withPlan(run, kept)) : assembly;
  }

  private static boolean hasOther(byte[] sets, byte set) {
    return IntStream.range(0, sets.length).anyMatch(row -> sets[row] != set);
  }

  private static RunDescription withPlan(RunDescription run, Optional<DataPlan> plan) {
    return plan.map(run.data()::withDataPlan)
        .filter(RunDescription.Data::fitsMessage)
        .map(run::withData)
        .orElse(run);
  }

  /**
   * Returns a warning if the data differ from those of the run.
   *
   * @param versions the run's {@code versions.txt}; without the file or the line there is no
   *     warning
   */
  public static Optional<String> change(Path versions, DataSplit now) {
    if (!Files.isRegularFile(versions)) {
      return Optional.empty();
    }
    String fingerprint = inOneLine(DataFingerprint.of(now, true));
    return RecordedLines.of(versions).stream()
        .filter(line -> line.startsWith(KEY))
        .map(line -> line.substring(KEY.length()))
        .filter(then -> !then.equals(fingerprint))
        .findFirst()
        .map(then ->
            "the data have changed since the run, so it may have trained on some of these"
                + " samples: %s now, and %s then".formatted(fingerprint, then));
  }
}

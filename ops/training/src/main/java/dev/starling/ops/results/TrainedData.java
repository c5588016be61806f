package dev.starling.ops.results;

import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSplit;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StoredSplit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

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
   * Opens a new run with {@code run.from}. On the data of the start model's run, and with its seed
   * and hold-out options, the run keeps that run's split, so that no test row has been trained on.
   */
  public static RunAssembly openAsStartModelDid(
      RunDescription run, Function<RunDescription, RunAssembly> opener) {
    Optional<RunDirectory> earlier =
        Optional.of(Path.of(run.from())).filter(Files::exists).flatMap(WarmStart::directoryOf);
    Optional<RunDescription.Data> withSplit =
        earlier
            .flatMap(StoredSplit::read)
            .filter(split -> split.isAskedFor(run))
            .map(split -> run.data().withDataPlan(split.plan()))
            .filter(RunDescription.Data::fitsMessage);
    if (withSplit.isEmpty()) {
      return opener.apply(run);
    }
    RunAssembly assembly = opener.apply(run.withData(withSplit.get()));
    byte[] stored = withSplit.get().dataPlan().setOfRow();
    // Other data with as many rows have been given the split too.
    boolean isMisapplied =
        stored.length > 0
            && stored.length == assembly.data().setOfRow().length
            && !isSame(earlier.orElseThrow().versions(), assembly.dataFingerprint());
    return isMisapplied ? opener.apply(run) : assembly;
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
    try (Stream<String> lines = Files.lines(versions)) {
      return lines
          .filter(line -> line.startsWith(KEY))
          .map(line -> line.substring(KEY.length()))
          .filter(then -> !then.equals(fingerprint))
          .findFirst()
          .map(
              then ->
                  "the data have changed since the run, so it may have trained on some of these"
                      + " samples: %s now, and %s then".formatted(fingerprint, then));
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot read " + versions + ": " + fault.getMessage(), fault);
    }
  }
}

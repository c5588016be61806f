package dev.starling.ops.results;

import dev.starling.params.KernelSet;
import dev.starling.params.OpenBlas;
import dev.starling.params.Processor;
import dev.starling.rundir.RecordedLines;
import dev.starling.saved.IoErrors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The BLAS kernels that stored results were computed with, and their selection for a replay or for
 * the rest of an experiment. Selection must precede the first use of BLAS in the process.
 */
public final class KernelRecord {
  private static final String PREFIX = "blas-kernels ";
  private static final String EXPERIMENT_FILE = "blas-kernels.txt";

  private KernelRecord() {}

  /** Returns the line of {@code versions.txt}, with its line break. */
  static String line() {
    return PREFIX + OpenBlas.kernels() + "\n";
  }

  /**
   * Loads the kernels that {@code file} records. Without a record, loads the fastest.
   *
   * @return a warning if other kernels than the recorded ones are in use
   */
  public static Optional<String> select(Path file) {
    Optional<String> recorded =
        RecordedLines.after(PREFIX, file).filter(name -> !name.equals(OpenBlas.UNKNOWN));
    Processor processor = Processor.here();
    String inUse = OpenBlas.load(choose(recorded, processor));
    return recorded
        .filter(name -> !name.equalsIgnoreCase(inUse))
        .map(name -> warning(name, inUse, processor, OpenBlas.usersChoice().isPresent()));
  }

  /**
   * Loads the kernels with which an experiment was started, if it has results.
   *
   * @param rows the file with a header and one line per finished run; need not exist
   * @return a warning if other kernels are in use
   */
  public static Optional<String> selectForExperiment(Path rows) {
    return RecordedLines.of(rows).size() < 2
        ? Optional.empty()
        : select(rows.resolveSibling(EXPERIMENT_FILE));
  }

  /** Records the kernels in use beside {@code rows}, if the experiment has no results yet. */
  public static void recordForExperiment(Path rows) {
    if (RecordedLines.of(rows).size() >= 2) {
      return;
    }
    String failure = "cannot write to " + rows.getParent();
    IoErrors.run(failure, () -> Files.createDirectories(rows.toAbsolutePath().getParent()));
    IoErrors.run(failure, () -> Files.writeString(rows.resolveSibling(EXPERIMENT_FILE), line()));
  }

  /** Never returns a set that the processor cannot run, which would crash the JVM. */
  static Optional<KernelSet> choose(Optional<String> recorded, Processor processor) {
    return recorded
        .flatMap(KernelSet::named)
        .filter(set -> set.missingOn(processor).isEmpty())
        .or(() -> KernelSet.fastest(processor));
  }

  static String warning(String recorded, String inUse, Processor processor, boolean isUsersChoice) {
    Optional<List<String>> missing = KernelSet.named(recorded).map(set -> set.missingOn(processor));
    String reason;
    if (missing.isEmpty() || processor.features().isEmpty()) {
      reason = "this processor cannot run them";
    } else if (!missing.get().isEmpty()) {
      reason = "this processor cannot run them, as it lacks " + String.join(", ", missing.get());
    } else if (isUsersChoice) {
      reason = OpenBlas.VARIABLE + " is set, and takes precedence";
    } else {
      reason = "OpenBLAS did not select them";
    }
    return "the stored results were computed with the BLAS kernels %s, but %s. With the kernels %s, parameters may differ in their last bits"
        .formatted(recorded, reason, inUse);
  }
}

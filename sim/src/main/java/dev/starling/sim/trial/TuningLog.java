package dev.starling.sim.trial;

import dev.starling.config.RunConfigException;
import dev.starling.data.text.CommaLine;
import dev.starling.sim.experiment.TrialHost;
import dev.starling.sim.experiment.TrialPlan;
import dev.starling.stored.Releases;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;

/**
 * The validation loss of each tuning run, in {@code tuning.csv}. The file shows why a learning rate
 * was chosen, and saves a resumed experiment from tuning again. Thread-safe.
 */
final class TuningLog {
  private static final String HEADER = "settings,seed,validation_loss," + Releases.COLUMN + "\n";

  private final Map<List<String>, Double> losses = new HashMap<>();

  /** Null while the losses are kept only in memory. */
  private Path file;

  private String release;

  /**
   * Loads the log of {@code directory}, without a truncated last line, and appends to it from now
   * on. Losses of other releases stay in the file, but are not used.
   *
   * @throws RunConfigException if a line cannot be read
   */
  synchronized void open(Path directory, String release) {
    this.release = release;
    file = directory.resolve(TrialHost.TUNING_FILE);
    if (!Files.exists(file)) {
      return;
    }
    try {
      String text = Files.readString(file);
      String whole = text.substring(0, text.lastIndexOf('\n') + 1);
      if (whole.isEmpty()) {
        Files.delete(file);
        return;
      }
      List<String> lines = Releases.withColumn(whole.lines().toList(), directory);
      for (int i = 1; i < lines.size(); i++) {
        load(lines.get(i), i + 1);
      }
      String current = String.join("\n", lines) + "\n";
      if (!current.equals(text)) {
        Files.writeString(file, current);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot use " + file + ": " + e.getMessage(), e);
    }
  }

  /** Returns the logged loss of a run, or else calls {@code run} and logs its result. */
  double loss(TrialPlan plan, long seed, DoubleSupplier run) {
    List<String> key =
        List.of(
            String.join("; ", plan.overrides().stream().sorted().toList()), Long.toString(seed));
    synchronized (this) {
      if (losses.containsKey(key)) {
        return losses.get(key);
      }
    }
    double loss = run.getAsDouble();
    append(key, loss);
    return loss;
  }

  private void load(String line, int number) {
    try {
      List<String> cells = CommaLine.cells(line);
      if (cells.size() != 4) {
        throw new IllegalArgumentException("has " + cells.size() + " cells, not 4");
      }
      if (cells.get(3).equals(release)) {
        losses.put(List.copyOf(cells.subList(0, 2)), Double.parseDouble(cells.get(2)));
      }
    } catch (IllegalArgumentException e) {
      throw new RunConfigException(
          file
              + ":"
              + number
              + ": the row cannot be read: "
              + e.getMessage()
              + "; remove the file to tune again",
          e);
    }
  }

  private synchronized void append(List<String> key, double loss) {
    losses.put(key, loss);
    if (file == null) {
      return;
    }
    String line =
        CommaLine.of(List.of(key.get(0), key.get(1), Double.toString(loss), release)) + "\n";
    try {
      Files.writeString(
          file,
          Files.exists(file) ? line : HEADER + line,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }
}

package dev.starling.sim.trial;

import dev.starling.config.RunConfigException;
import dev.starling.sim.experiment.CsvLog;
import dev.starling.sim.experiment.TrialHost;
import dev.starling.sim.experiment.TrialPlan;
import dev.starling.stored.Releases;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;

/**
 * The validation loss of each tuning run, in {@code tuning.csv}. The file shows why a learning rate
 * was chosen, and saves a resumed experiment from tuning again. Thread-safe.
 */
final class TuningLog {
  private static final List<String> HEADER =
      List.of("settings", "seed", "validation_loss", Releases.COLUMN);

  private final Map<List<String>, Double> losses = new HashMap<>();

  /** Null while the losses are kept only in memory. */
  private CsvLog log;

  private String release;

  /**
   * Loads the log of {@code directory}, and appends to it from now on. Losses of other releases
   * stay in the file, but are not used.
   *
   * @throws RunConfigException if a line cannot be read
   */
  synchronized void open(Path directory, String release) {
    this.release = release;
    log =
        new CsvLog(
            directory.resolve(TrialHost.TUNING_FILE), HEADER, "; remove the file to tune again");
    List<List<String>> rows = new ArrayList<>();
    log.forEachRow(
        Releases.withColumn(log.lines(), directory),
        cells -> {
          rows.add(cells);
          if (cells.get(3).equals(release)) {
            losses.put(List.copyOf(cells.subList(0, 2)), Double.parseDouble(cells.get(2)));
          }
        });
    log.replaceOrRemove(rows);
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

  private synchronized void append(List<String> key, double loss) {
    losses.put(key, loss);
    if (log != null) {
      log.append(List.of(List.of(key.get(0), key.get(1), Double.toString(loss), release)));
    }
  }
}

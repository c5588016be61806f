package dev.starling.sim.experiment;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * One configuration of a sweep, run once per seed. Immutable.
 *
 * @param arm the label of the point's curve
 * @param trial the run to execute
 * @param firstSeed the first of the consecutive seeds
 * @param seeds number of runs; 0 for a theory-only point
 * @param references figures from elsewhere, such as "85.6 ± 3.0", by the key of their metric
 * @param isOfOtherRelease whether another release of Starling has made the runs
 */
public record SweepPoint(
    String arm,
    Trial trial,
    long firstSeed,
    int seeds,
    Map<String, String> references,
    boolean isOfOtherRelease) {
  /** Returns whether the runs had a derived learning rate, which may differ from today's. */
  public boolean hasUnknownRate() {
    return isOfOtherRelease
        && trial.learningRate().filter(Trial.LearningRate::isDerived).isPresent();
  }

  /** Returns the value of a key at this point, as written to the CSV files. */
  public String setting(SweepKey key) {
    return trial.setting(key);
  }

  /** Returns {@link #setting} as a number; NaN if it is not numeric. */
  public double number(SweepKey key) {
    return NumberUtils.toDouble(setting(key), Double.NaN);
  }

  /** Returns the seed of each run. */
  public LongStream seedValues() {
    return LongStream.range(firstSeed, firstSeed + seeds);
  }

  /** Returns the arm and its {@link #settings}, with which a row of a CSV file begins. */
  public List<String> cells(List<SweepKey> keys) {
    return Stream.concat(Stream.of(arm), settings(keys).stream()).toList();
  }

  /** Returns the values of {@code keys}, as written to the CSV files. */
  public List<String> settings(List<SweepKey> keys) {
    return keys.stream().map(this::setting).toList();
  }
}

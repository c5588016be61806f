package dev.starling.group;

import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import java.util.List;

/**
 * The values of a member's header that travel in its heartbeats.
 *
 * @param progress as {@link HeaderWord#PROGRESS}
 * @param recentChange as {@link HeaderWord#RECENT_CHANGE}
 * @param fingerprint as {@link HeaderWord#FINGERPRINT}
 */
public record TrainerReport(
    double progress, double recentChange, long fingerprint, List<Metric> metrics) {
  public TrainerReport {
    metrics = List.copyOf(metrics);
  }

  /**
   * The latest value of one of the trainer's own metrics.
   *
   * @param key a hash of the metric's name; never 0
   */
  public record Metric(long key, double value) {}

  public static TrainerReport of(SharedModel shared) {
    return new TrainerReport(
        shared.getDouble(HeaderWord.PROGRESS),
        shared.getDouble(HeaderWord.RECENT_CHANGE),
        shared.get(HeaderWord.FINGERPRINT),
        new MetricTables(shared).own());
  }
}

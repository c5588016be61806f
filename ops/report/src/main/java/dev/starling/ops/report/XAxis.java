package dev.starling.ops.report;

import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;

/** The quantity on a curve's x axis. */
public enum XAxis {
  /** Run time in seconds, real or virtual. */
  SECONDS("seconds"),
  /** Updates per learner, mean over learners. */
  UPDATES("updates per learner"),
  /** Cumulative bytes sent by all pushes; 0 for a row without gossip metrics. */
  BYTES("bytes transferred");

  private final String words;

  XAxis(String words) {
    this.words = words;
  }

  /** Returns the phrase that follows "against" in a caption. */
  public String words() {
    return words;
  }

  double of(MetricsRow row) {
    return switch (this) {
      case SECONDS -> row.seconds();
      case UPDATES -> row.updatesMean();
      case BYTES -> row.count(MetricsColumn.GOSSIP_BYTES);
    };
  }
}

package dev.starling.sim.experiment;

import java.util.Locale;

/** Parameters that a staleness experiment can sweep, from the slowest-varying to the fastest. */
public enum StalenessKey implements SweepKey {
  SCHEME("push", "gossip scheme"),
  TOPOLOGY("complete", "communication graph"),
  UPDATE_RATE("1", "rate of the exponential part of an update, per time unit"),
  UPDATE_SHIFT("0", "fixed part of an update, in time units"),
  GOSSIP_RATE("ln n", "rate λ of the exponential part between two pushes, per time unit"),
  GOSSIP_SHIFT("0", "fixed part between two pushes, in time units"),
  HOP_DELAY("0", "network delay per hop, in time units"),
  TRACKED_ORIGINS("64", "number of origins whose versions are tracked"),
  BURN_IN("auto", "time before the measurement, in time units; auto: 5 mean ages"),
  DURATION("20", "time measured, in time units"),
  INTERVAL("auto", "sampling interval, in time units; auto: a quarter of the mean age"),
  LEARNERS("100", "learners, n");

  private final String fallback;
  private final String meaning;

  StalenessKey(String fallback, String meaning) {
    this.fallback = fallback;
    this.meaning = meaning;
  }

  @Override
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public String meaning() {
    return meaning;
  }

  @Override
  public boolean isTechnical() {
    return this == DURATION || this == TRACKED_ORIGINS;
  }

  @Override
  public String fallback() {
    return fallback;
  }
}

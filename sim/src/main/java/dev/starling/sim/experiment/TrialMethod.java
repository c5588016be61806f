package dev.starling.sim.experiment;

import dev.starling.baseline.CentralisedSgd;
import dev.starling.baseline.LocalOnlyBaseline;
import java.util.Arrays;
import java.util.Locale;

/** The training method of an experiment's run. */
public enum TrialMethod {
  /** Gossip, as in a cluster run. */
  GOSSIP,
  /** Local-only training with the same number of updates: see {@link LocalOnlyBaseline}. */
  ISOLATED,
  /**
   * One learner with all the data and the same number of sample gradients: see {@link
   * CentralisedSgd}.
   */
  CENTRALISED,
  /** Synchronous rounds, each ending in a global average: see {@link SynchronousAveraging}. */
  SYNCHRONOUS;

  /** Returns the name used in experiment files. */
  String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  static TrialMethod named(String key) {
    return Arrays.stream(values())
        .filter(method -> method.key().equals(key))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                ExperimentText.oneOf(Arrays.stream(values()).map(TrialMethod::key).toList())));
  }
}

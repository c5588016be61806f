package dev.starling.algorithm;

import java.util.List;

/**
 * The algorithm of a run with the values of its settings, as checked and completed by the registry.
 * Sent to every node of a cluster.
 *
 * @param name the registered name, {@code class:NAME} or {@code python:FILE:NAME}
 * @param timing carried here so that a node can read a run's description without the user's class
 * @param values in the order of their declaration
 * @param mixing the aggregation rule: see {@code RobustRules}
 * @param compression see {@code Compressors}
 * @param attack what a Byzantine learner sends in place of its model: see {@code Attacks}
 */
public record AlgorithmSettings(
    String name,
    Timing timing,
    List<Value> values,
    String mixing,
    String compression,
    String attack) {
  /** The keys under {@code algorithm} that every algorithm has. */
  public static final List<String> COMMON_KEYS = List.of("name", "mixing", "compression");

  /** The name of push gossip with an {@link Anchor}. */
  public static final String ANCHORED_GOSSIP = "anchored-gossip";

  /** The name of push gossip with {@link PrimalAveraging}. */
  public static final String PRIMAL_GOSSIP = "primal-gossip";

  /** The beginning of the name of a user's algorithm, before the name of its class. */
  public static final String CLASS_PREFIX = "class:";

  /** The {@link #mixing} that averages by the graph's weights. */
  public static final String MEAN = "mean";

  /** The {@link #compression} that sends whole models. */
  public static final String UNCOMPRESSED = "none";

  /** The {@link #attack} of a learner that sends its true model. */
  public static final String HONEST = "";

  /** Gossip without compression. */
  public static final AlgorithmSettings GOSSIP =
      new AlgorithmSettings("gossip", Timing.GOSSIP, List.of(), MEAN, UNCOMPRESSED, HONEST);

  public AlgorithmSettings {
    values = List.copyOf(values);
  }

  /** Returns whether the algorithm is a user's class, of whose mixing Starling knows nothing. */
  public boolean isCustom() {
    return isCustom(name);
  }

  /** Returns whether a name is that of a user's class, in Java or in Python. */
  public static boolean isCustom(String name) {
    return name.startsWith(CLASS_PREFIX) || name.startsWith("python:");
  }

  /** Returns whether each learner keeps an {@link Anchor}. */
  public boolean isAnchored() {
    return name.equals(ANCHORED_GOSSIP);
  }

  /** Returns whether each learner trains with {@link PrimalAveraging}. */
  public boolean isPrimal() {
    return name.equals(PRIMAL_GOSSIP);
  }

  /** Returns whether each learner keeps a moving average beside the model that it pushes. */
  public boolean keepsAverage() {
    return isAnchored() || isPrimal();
  }

  /** Returns the value of an integer setting. */
  public int getInt(Setting setting) {
    return (int) getDouble(setting);
  }

  /** Returns the value of a setting, or its default if the algorithm does not declare it. */
  public double getDouble(Setting setting) {
    for (Value value : values) {
      if (value.name().equals(setting.name())) {
        return value.number();
      }
    }
    return setting.fallback().map(this::getDouble).orElse(setting.defaultValue());
  }

  /** Returns a copy that finds the same algorithm under another name. */
  public AlgorithmSettings named(String newName) {
    return new AlgorithmSettings(newName, timing, values, mixing, compression, attack);
  }

  /** Returns a copy with another compression. */
  public AlgorithmSettings compressedBy(String newCompression) {
    return new AlgorithmSettings(name, timing, values, mixing, newCompression, attack);
  }

  /** Returns a copy for a Byzantine learner. */
  public AlgorithmSettings attacking(String newAttack) {
    return new AlgorithmSettings(name, timing, values, mixing, compression, newAttack);
  }

  /** The value of the {@link Setting} of that name. */
  public record Value(String name, double number) {}

  /** When learners communicate. */
  public enum Timing {
    /** At the random times of the gossip clock, independently of updates. */
    GOSSIP,
    /** After their own updates, without waiting for a peer. */
    ASYNCHRONOUS,
    /** In rounds: the next update waits for the peers' messages. */
    SYNCHRONOUS
  }
}

package dev.starling.algorithm;

import java.util.List;

/** Builds the settings of the kernel's algorithms without the registry. */
public final class GossipAlgorithmSettings {
  private GossipAlgorithmSettings() {}

  /** Returns uncompressed gossip; a setting without a value has its default. */
  public static AlgorithmSettings of(String name, AlgorithmSettings.Value... values) {
    return new AlgorithmSettings(
        name,
        AlgorithmSettings.Timing.GOSSIP,
        List.of(values),
        AlgorithmSettings.MEAN,
        AlgorithmSettings.UNCOMPRESSED,
        AlgorithmSettings.HONEST);
  }
}

package dev.starling.algorithm;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.params.LayerRange;
import dev.starling.topology.Topologies;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Builds uncompressed settings by the legacy keys, which every algorithm accepts, so that a test
 * can give the same numbers to all algorithms.
 */
public final class TestSettings {
  private TestSettings() {}

  public static AlgorithmSettings of(
      String name, int every, double outerSize, double outerMomentum) {
    return of(name, every, outerSize, outerMomentum, 1);
  }

  public static AlgorithmSettings of(
      String name, int every, double outerSize, double outerMomentum, double share) {
    return AlgorithmRegistry.get(name)
        .configure(
            Map.of(
                "every",
                "" + every,
                "outer-size",
                "" + outerSize,
                "outer-momentum",
                "" + outerMomentum,
                "share",
                "" + share,
                "compression",
                "none"));
  }

  /** Returns a copy with one setting changed. */
  public static AlgorithmSettings with(AlgorithmSettings settings, String key, double value) {
    Map<String, String> given = new LinkedHashMap<>();
    settings.values().forEach(each -> given.put(each.name(), "" + each.number()));
    given.put(key, "" + value);
    given.put("mixing", settings.mixing());
    given.put("compression", settings.compression());
    return AlgorithmRegistry.get(settings.name()).configure(given);
  }

  public static AlgorithmSettings overlapping(
      AlgorithmSettings settings, int updates, double localWeight) {
    return with(with(settings, "overlap", updates), "own-share", localWeight);
  }

  /** Returns the setup of a synchronous algorithm that is tested without a learner. */
  public static AlgorithmSetup roundSetup(
      AlgorithmSettings settings, Optimizer local, int parameters, long seed) {
    return new AlgorithmSetup(
        settings,
        local,
        parameters,
        seed,
        0,
        0,
        Topologies.parse("complete", 2, 0),
        (learner, version) -> 0,
        LayerRange.consecutive(parameters));
  }
}

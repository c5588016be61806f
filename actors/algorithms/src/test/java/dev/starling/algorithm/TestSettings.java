package dev.starling.algorithm;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.params.LayerRange;
import dev.starling.topology.Topologies;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds uncompressed settings by their roles, so that a test can give the same numbers to all
 * algorithms. An algorithm ignores the roles for which it has no setting.
 */
public final class TestSettings {
  /** The names of a setting that counts updates, models or fragments. */
  private static final List<String> COUNTS =
      List.of(
          "sync-period",
          "fragments",
          "search-rounds",
          "age-scale",
          "buffer-size",
          "broadcast-period",
          "pipeline-depth");

  private static final List<String> OUTER_SIZES = List.of("outer-lr", "consensus-lr", "damping");
  private static final List<String> MOMENTA = List.of("outer-momentum", "momentum");
  private static final List<String> SHARES =
      List.of("fanout-fraction", "fragment-fraction", "participation", "active-fraction");

  private TestSettings() {}

  public static AlgorithmSettings of(
      String name, int every, double outerSize, double outerMomentum) {
    return of(name, every, outerSize, outerMomentum, 1);
  }

  public static AlgorithmSettings of(
      String name, int every, double outerSize, double outerMomentum, double share) {
    AlgorithmSpec spec = AlgorithmRegistry.get(name);
    Map<String, String> given = new LinkedHashMap<>(Map.of("compression", "none"));
    Map.<List<String>, Number>of(
            COUNTS, every, OUTER_SIZES, outerSize, MOMENTA, outerMomentum, SHARES, share)
        .forEach(
            (role, value) -> settingOf(spec, role).ifPresent(key -> given.put(key, "" + value)));
    return spec.configure(given);
  }

  private static Optional<String> settingOf(AlgorithmSpec spec, List<String> role) {
    return role.stream().filter(key -> spec.setting(key).isPresent()).findFirst();
  }

  private static AlgorithmSettings withRole(
      AlgorithmSettings settings, List<String> role, double value) {
    return settingOf(AlgorithmRegistry.get(settings.name()), role)
        .map(key -> with(settings, key, value))
        .orElse(settings);
  }

  /** Returns a copy with another period, or whatever else the algorithm counts. */
  public static AlgorithmSettings every(AlgorithmSettings settings, double count) {
    return withRole(settings, COUNTS, count);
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

  /** Returns a copy with another aggregation rule. */
  public static AlgorithmSettings mixedBy(AlgorithmSettings settings, String mixing) {
    return new AlgorithmSettings(
        settings.name(),
        settings.timing(),
        settings.values(),
        mixing,
        settings.compression(),
        settings.attack());
  }

  public static AlgorithmSettings overlapping(
      AlgorithmSettings settings, int updates, double localWeight) {
    return withRole(
        withRole(settings, List.of("overlap-updates"), updates),
        List.of("local-weight"),
        localWeight);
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
        modelOf(parameters));
  }

  /** Returns a model of one layer, without data. */
  public static LocalModel modelOf(int parameters) {
    return new LocalModel() {
      @Override
      public List<LayerRange> layers() {
        return LayerRange.consecutive(parameters);
      }

      @Override
      public int samples() {
        return 1;
      }
    };
  }
}

package dev.starling.config;

import dev.starling.data.DataException;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.TableScan;
import dev.starling.keys.Keys;
import dev.starling.run.shard.TableWorkers;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/**
 * Decides on {@code data.sharded}. This is no {@link Rule}, because the rules read the data, and
 * the decision says how. Stateless.
 */
public final class Sharding {
  /** Smaller tables take less than 100 MB on a node, and load sooner in one pass. */
  private static final long MIN_CELLS = 25_000_000;

  private Sharding() {}

  /**
   * Returns the overrides for a run on several nodes, which shard a large table.
   *
   * @param survey receives the source and the seed of a sharded table before any rule reads it; see
   *     {@link TableWorkers#survey}
   */
  public static List<String> forNodes(
      Optional<Path> file, List<String> overrides, ObjLongConsumer<String> survey) {
    Settings given = new Settings(SettingLayers.merge(SettingLayers.read(file, overrides)));
    if (!applies(given)) {
      return overrides;
    }
    try {
      survey.accept(TableKeys.source(given), TableKeys.seed(given));
    } catch (TableScan.TotalsException needsAllRows) {
      return overrides;
    }
    return Stream.concat(overrides.stream(), Stream.of(Keys.SHARDED.name() + "=on")).toList();
  }

  private static boolean applies(Settings given) {
    try {
      return missing(given).isEmpty()
          && given
              .unlessAuto(Keys.SHARDED)
              .map("on"::equals)
              .orElseGet(
                  () ->
                      ShardedTable.open(TableKeys.source(given), TableKeys.seed(given), null)
                              .scan()
                              .cells()
                          >= MIN_CELLS);
    } catch (DataException reportedByTheRun) {
      return false;
    }
  }

  /** Refuses a sharded table in a run that needs all rows in one place. */
  static void requirePossible(Settings settings) {
    if (ShardedTable.isSharded(TableKeys.source(settings))) {
      missing(settings)
          .ifPresent(
              needed -> {
                throw settings.refused(Keys.SHARDED.name(), "requires " + needed);
              });
    }
  }

  private static Optional<String> missing(Settings settings) {
    if (!settings.unlessAuto(Keys.SPLIT).orElse("iid").equals("iid")) {
      return Optional.of("data.split = iid");
    }
    if (settings.get(Keys.MODEL).startsWith("dl4j:")) {
      return Optional.of("a model other than dl4j:FILE, which may bring its own scaling");
    }
    return Stream.of(Keys.PLACEMENT, Keys.STAGES, Keys.FROM, Keys.DP_EPSILON)
        .filter(key -> !settings.isDefault(key))
        .findFirst()
        .map(key -> "the default of " + key)
        .or(() -> ShardedTable.missingFor(TableKeys.source(settings)));
  }
}

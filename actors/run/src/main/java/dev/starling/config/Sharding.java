package dev.starling.config;

import dev.starling.change.Change;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.ScanSurvey;
import dev.starling.keys.Keys;
import dev.starling.run.shard.LearnerRows;
import dev.starling.run.shard.TableWorkers;
import dev.starling.saved.SavedModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Decides on {@code data.sharded}. This is no {@link Rule}, because the rules read the data, and
 * the decision says how. Stateless.
 */
public final class Sharding {
  /** Smaller tables take less than 100 MB on a node, and load sooner in one pass. */
  private static final long MIN_CELLS = 25_000_000;

  /** Allows for dates, which take up to seven floats. Only a survey tells the true size. */
  private static final int BYTES_PER_CELL_MAX = 3 * Float.BYTES;

  /**
   * The machines of a run.
   *
   * @param workers those that can read the table before the run starts
   * @param heapBytesMin the smallest heap among them, including the submitter's
   */
  public record Machines(TableWorkers workers, long heapBytesMin) {
    /** Returns this machine and nodes with the given heaps, of which 0 is unknown. */
    public static Machines of(TableWorkers workers, LongStream heapBytes) {
      return new Machines(
          workers,
          heapBytes.filter(bytes -> bytes > 0).reduce(Runtime.getRuntime().maxMemory(), Math::min));
    }
  }

  private Sharding() {}

  /**
   * Returns the overrides for a run on several nodes, which shard a large table. The nodes survey
   * that table before any rule reads it.
   *
   * @param cluster is asked only if the table may be sharded
   */
  public static List<String> forNodes(
      Optional<Path> file, List<String> overrides, Supplier<Machines> cluster) {
    Settings given = new Settings(SettingLayers.merge(SettingLayers.read(file, overrides)));
    return shards(given, MIN_CELLS, cluster)
        ? Stream.concat(overrides.stream(), Stream.of(Keys.SHARDED.name() + "=on")).toList()
        : overrides;
  }

  static boolean shards(Settings given, long minCells, Supplier<Machines> cluster) {
    String mode = given.unlessAuto(Keys.SHARDED).orElse("auto");
    DataSchema known;
    long cells;
    try {
      if (mode.equals("off") || missing(given).isPresent()) {
        return false;
      }
      known = knownSchema(given);
      cells =
          ShardedTable.open(TableKeys.source(given), TableKeys.seed(given), null, known).cells();
    } catch (DataException reportedByTheRun) {
      return false;
    }
    if (mode.equals("auto") && cells < minCells) {
      return false;
    }
    Machines machines = cluster.get();
    // Release 0.5 gave these runs baselines, which they must not lose while the table fits.
    boolean prefersWhole = mode.equals("auto") && neededChange(given) == Change.SHARDED_HOLD_OUT;
    if (prefersWhole && LearnerRows.fit(cells * BYTES_PER_CELL_MAX, machines.heapBytesMin())) {
      return false;
    }
    try {
      ShardedTable.Summary summary =
          machines.workers().survey(TableKeys.source(given), TableKeys.seed(given), known);
      if (prefersWhole && LearnerRows.fit(wholeBytes(summary), machines.heapBytesMin())) {
        return false;
      }
    } catch (ScanSurvey.TotalsException needsAllRows) {
      return false;
    }
    machines.workers().shareSample(TableKeys.source(given), TableKeys.seed(given), known);
    return true;
  }

  private static long wholeBytes(ShardedTable.Summary summary) {
    return LearnerRows.bytes(
        summary.rowsOfSets().stream().mapToDouble(Long::doubleValue).sum(),
        summary.sample().train().layout().values(),
        summary.table().meanWeight() > 0);
  }

  /** Returns the schema of the model that the run continues; null for a new model. */
  static DataSchema knownSchema(Settings settings) {
    String from = FilePaths.absolute(Keys.FROM.name(), settings.get(Keys.FROM));
    return from.isEmpty() ? null : SavedModel.open(Path.of(from)).description().data();
  }

  private static Change neededChange(Settings settings) {
    return settings.isDefault(Keys.FROM)
            && !ShardedTable.hasHoldOutOption(TableKeys.source(settings))
        ? Change.SHARDED_TABLES
        : Change.SHARDED_HOLD_OUT;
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
    return Stream.of(Keys.PLACEMENT, Keys.STAGES, Keys.DP_EPSILON)
        .filter(key -> !settings.isDefault(key))
        .findFirst()
        .map(key -> "the default of " + key)
        .or(() -> ShardedTable.missingFor(TableKeys.source(settings), neededChange(settings)));
  }
}

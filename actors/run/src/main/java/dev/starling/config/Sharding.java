package dev.starling.config;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.ScanSurvey;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.run.shard.LearnerRows;
import dev.starling.run.shard.TableWorkers;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StoredSplit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    return forNodes(file, overrides, MIN_CELLS, cluster);
  }

  static List<String> forNodes(
      Optional<Path> file, List<String> overrides, long minCells, Supplier<Machines> cluster) {
    List<String> sharded = new ArrayList<>(overrides);
    Supplier<Settings> given =
        () -> new Settings(SettingLayers.merge(SettingLayers.read(file, sharded)));
    Optional<ShardedTable> table = candidate(given.get(), minCells);
    table.ifPresent(large -> sharded.addAll(holdOutKeys(given.get(), large)));
    if (table.isEmpty() || !shards(given.get(), table.get().cells(), cluster)) {
      return overrides;
    }
    sharded.add(Keys.SHARDED.name() + "=on");
    return sharded;
  }

  /** Returns the keys that keep related rows together, or that repeat a start model's split. */
  private static List<String> holdOutKeys(Settings given, ShardedTable table) {
    Path from = Path.of(FilePaths.absolute(Keys.FROM.name(), given.get(Keys.FROM)));
    Map<Key<?>, String> keys =
        Optional.of(from)
            .filter(any -> !given.isDefault(Keys.FROM))
            .flatMap(model ->
                StoredSplit.read(
                    RunDirectory.at(Files.isDirectory(model) ? model : model.getParent())))
            .filter(split -> split.shards().isPresent())
            .map(StoredSplit::keys)
            .orElseGet(() -> Map.of(Keys.HOLDOUT_BY, table.detectHoldOutColumn().orElse("")));
    return keys.keySet().stream()
        .filter(key ->
            !keys.get(key).isEmpty() && List.of("", Key.AUTO).contains(given.text(key.name())))
        .map(key -> key.name() + "=" + keys.get(key))
        .toList();
  }

  private static Optional<ShardedTable> candidate(Settings given, long minCells) {
    String mode = given.unlessAuto(Keys.SHARDED).orElse("auto");
    DataPreview data = new DataPreview(given);
    try {
      return mode.equals("off") || missing(given, data).isPresent()
          ? Optional.empty()
          : Optional.of(ShardedTable.open(data.source(), data.seed(), data.knownSchema()))
              .filter(table -> mode.equals("on") || table.cells() >= minCells);
    } catch (DataException reportedByTheRun) {
      return Optional.empty();
    }
  }

  private static boolean shards(Settings given, long cells, Supplier<Machines> cluster) {
    String mode = given.unlessAuto(Keys.SHARDED).orElse("auto");
    DataPreview data = new DataPreview(given);
    DataSchema known = data.knownSchema();
    Machines machines = cluster.get();
    // A sharded run has no baselines, which runs with these options keep while the table fits.
    boolean prefersWhole =
        mode.equals("auto")
            && (!given.isDefault(Keys.FROM) || ShardedTable.hasHoldOutOption(data.source().name()));
    if (prefersWhole && LearnerRows.fit(cells * BYTES_PER_CELL_MAX, machines.heapBytesMin())) {
      return false;
    }
    try {
      ShardedTable.Summary summary = machines.workers().survey(data.source(), data.seed(), known);
      if (prefersWhole && LearnerRows.fit(wholeBytes(summary), machines.heapBytesMin())) {
        return false;
      }
    } catch (ScanSurvey.TotalsException needsAllRows) {
      return false;
    }
    machines.workers().shareSample(data.source(), data.seed(), known);
    return true;
  }

  private static long wholeBytes(ShardedTable.Summary summary) {
    return LearnerRows.bytes(
        summary.rowsOfSets().stream().mapToDouble(Long::doubleValue).sum(),
        summary.sample().train().layout().values(),
        summary.table().meanWeight() > 0);
  }

  /** Refuses a sharded table in a run that needs all rows in one place. */
  static void requirePossible(Settings settings, DataPreview data) {
    Optional<String> needed = data.isSharded() ? missing(settings, data) : Optional.empty();
    if (needed.isPresent()) {
      throw settings.refused(Keys.SHARDED.name(), "requires " + needed.get());
    }
  }

  private static Optional<String> missing(Settings settings, DataPreview data) {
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
        .or(() -> ShardedTable.missingFor(data.source()));
  }
}

package dev.starling.data.table.format;

import static dev.starling.data.table.format.PartFolder.nameOf;

import dev.starling.data.DataException;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Looks for files that are no longer, or never were, part of their table. The JSON logs of the
 * table formats serve as evidence, and never to select files. Stateless.
 *
 * <p>Files are refused on the following evidence, and otherwise get a warning:
 *
 * <ul>
 *   <li>Delta Lake: a file was removed, or has a deletion vector. There is no warning if the JSON
 *       commits list all files.
 *   <li>Iceberg: there are more files than the current snapshot has.
 *   <li>Hudi: a file has two versions.
 *   <li>DuckLake, known by names such as {@code ducklake-UUID.parquet}: a delete file lies beside
 *       them.
 *   <li>The {@code _spark_metadata} of a stream: a file is not listed. There is never a warning.
 *   <li>Databricks' {@code _committed_*}: a file was removed, or never committed. There is no
 *       warning if all files are listed.
 * </ul>
 */
public final class DeadFiles {
  static final String ADVICE =
      "read the table with the engine that wrote it, and export it to a new folder, as with Spark's df.write.parquet(\"export\")";

  private static final String DELTA = "a Delta Lake table";
  private static final String HUDI = "a Hudi table";
  private static final String ICEBERG = "an Iceberg table";
  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();
  private static final Pattern TRANSACTION = Pattern.compile("-tid-(\\d+)-");

  private static final Pattern DUCKLAKE_FILE =
      Pattern.compile("^ducklake-\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private enum Evidence {
    ALIVE,
    UNKNOWN,
    DEAD
  }

  private DeadFiles() {}

  /** Names the table format whose root a folder is. */
  static Optional<String> formatOf(Path folder) {
    if (Files.exists(folder.resolve("_delta_log"))) {
      return Optional.of(DELTA);
    }
    if (Files.exists(folder.resolve(".hoodie"))) {
      return Optional.of(HUDI);
    }
    return Files.isDirectory(folder.resolve("data")) && !icebergVersions(folder).isEmpty()
        ? Optional.of(ICEBERG)
        : Optional.empty();
  }

  /**
   * Returns a warning if the files of {@code source} may hold dead rows.
   *
   * @throws DataException if they do, unless a stored run has read them so
   */
  public static Optional<Note> check(Path source, List<Path> files, ReadingVersion reading) {
    Map<Path, List<Path>> below = new TreeMap<>();
    for (Path file : files) {
      Path real = real(file);
      for (Path folder = real.getParent(); folder != null; folder = folder.getParent()) {
        below.computeIfAbsent(folder, any -> new ArrayList<>()).add(real);
      }
    }
    Map<Evidence, String> found = new EnumMap<>(Evidence.class);
    below.forEach((root, own) -> collect(root, own, reading, found));
    boolean isDead = found.containsKey(Evidence.DEAD);
    String format = found.get(isDead ? Evidence.DEAD : Evidence.UNKNOWN);
    String reason =
        " has files of %s that %s deleted, replaced or uncommitted rows; %s"
            .formatted(format, isDead ? "hold" : "may hold", ADVICE);
    if (isDead && reading.has(ReadingRule.DEAD_FILES)) {
      throw new DataException(source + reason).sharing("the folder" + reason);
    }
    return format == null ? Optional.empty() : Optional.of(Note.warning(source + reason));
  }

  /** Adds the evidence of each log in {@code root}, with the phrase that names its table. */
  private static void collect(
      Path root, List<Path> files, ReadingVersion reading, Map<Evidence, String> found) {
    switch (formatOf(root).orElse("")) {
      case DELTA -> found.put(read(() -> delta(root, files)), DELTA);
      case HUDI -> found.put(hudi(files), HUDI);
      case ICEBERG -> found.put(read(() -> iceberg(root, files)), ICEBERG);
      default -> {}
    }
    if (Files.isDirectory(root.resolve("_spark_metadata"))) {
      found.put(read(() -> stream(root, files)), "a Spark stream (_spark_metadata)");
    }
    List<Path> direct = files.stream().filter(file -> root.equals(file.getParent())).toList();
    if (!direct.isEmpty() && !list(root, "_(committed|started)_.*").isEmpty()) {
      found.put(read(() -> commits(root, direct)), "Databricks' commits (_committed_*)");
    }
    if (direct.stream().map(PartFolder::nameOf).anyMatch(DUCKLAKE_FILE.asPredicate())) {
      found.put(duckLake(root, reading), "a DuckLake table");
    }
  }

  private static Evidence read(Supplier<Evidence> log) {
    try {
      return log.get();
    } catch (UncheckedIOException | IllegalArgumentException unreadable) {
      return Evidence.UNKNOWN;
    }
  }

  /** Replays the commits. A file that only a checkpoint lists stays unknown. */
  private static Evidence delta(Path root, List<Path> files) {
    Map<String, Evidence> states = new HashMap<>();
    for (Path commit : list(root.resolve("_delta_log"), "\\d+\\.json")) {
      List<JsonNode> actions = entries(commit);
      actions.forEach(action -> states.put(pathOf(action.path("remove")), Evidence.DEAD));
      for (JsonNode action : actions) {
        boolean hasDeletes = action.path("add").hasNonNull("deletionVector");
        states.put(pathOf(action.path("add")), hasDeletes ? Evidence.DEAD : Evidence.ALIVE);
      }
    }
    return worst(
        files,
        file ->
            states.getOrDefault(
                root.relativize(file).toString().replace('\\', '/'), Evidence.UNKNOWN));
  }

  /** DuckLake's log is in a database, so only a file of deleted rows is evidence. */
  private static Evidence duckLake(Path folder, ReadingVersion reading) {
    return reading.has(ReadingRule.DUCKLAKE_DELETES)
            && !list(folder, DUCKLAKE_FILE.pattern() + "-delete\\..*").isEmpty()
        ? Evidence.DEAD
        : Evidence.UNKNOWN;
  }

  /** Looks for two versions of a file group, which are named GROUP_TOKEN_INSTANT. */
  private static Evidence hudi(List<Path> files) {
    Stream<String> groups =
        files.stream().map(file -> file.toString().replaceFirst("_[-\\d]+_\\d+\\.parquet$", ""));
    return groups.distinct().count() < files.size() ? Evidence.DEAD : Evidence.UNKNOWN;
  }

  /** Compares the number of files with that of the current snapshot; the manifests are in Avro. */
  private static Evidence iceberg(Path root, List<Path> files) {
    Path newest =
        Collections.max(
            icebergVersions(root),
            Comparator.comparing(
                file -> new BigInteger(nameOf(file).replaceFirst("\\D*(\\d*).*", "0$1"))));
    long data = files.stream().filter(file -> file.startsWith(root.resolve("data"))).count();
    for (JsonNode table : entries(newest)) {
      for (JsonNode snapshot : table.path("snapshots")) {
        if (snapshot.path("snapshot-id").equals(table.path("current-snapshot-id"))
            && data > snapshot.path("summary").path("total-data-files").asLong(data)) {
          return Evidence.DEAD;
        }
      }
    }
    return data == 0 ? Evidence.ALIVE : Evidence.UNKNOWN;
  }

  private static List<Path> icebergVersions(Path root) {
    return list(root.resolve("metadata"), "(v\\d+|\\d+-.*)(\\.gz)?\\.metadata\\.json(\\.gz)?");
  }

  /**
   * A streaming sink lists every valid file. Its paths are absolute, so a copy has only the names.
   */
  private static Evidence stream(Path root, List<Path> files) {
    Set<String> valid = new HashSet<>();
    for (Path batch : list(root.resolve("_spark_metadata"), "\\d+(\\.compact)?")) {
      entries(batch).forEach(entry -> valid.add(pathOf(entry).replaceFirst(".*/", "")));
    }
    // A subfolder that is no partition holds another table.
    return worst(
        files,
        file ->
            valid.contains(nameOf(file))
                    || !(root.equals(file.getParent())
                        || nameOf(root.relativize(file).getName(0)).contains("="))
                ? Evidence.ALIVE
                : valid.isEmpty() ? Evidence.UNKNOWN : Evidence.DEAD);
  }

  /** A file is dead if a commit has removed it, or if its transaction has not added it. */
  private static Evidence commits(Path root, List<Path> files) {
    Map<String, Evidence> states = new HashMap<>();
    for (Path marker : list(root, "_committed_.*")) {
      for (JsonNode commit : entries(marker)) {
        commit.path("added").forEach(name -> states.putIfAbsent(name.asString(""), Evidence.ALIVE));
        commit.path("removed").forEach(name -> states.put(name.asString(""), Evidence.DEAD));
      }
    }
    return worst(
        files,
        file -> {
          Matcher id = TRANSACTION.matcher(nameOf(file));
          boolean isLogged =
              id.find()
                  && Stream.of("_started_", "_committed_")
                      .anyMatch(marker -> Files.exists(root.resolve(marker + id.group(1))));
          return states.getOrDefault(nameOf(file), isLogged ? Evidence.DEAD : Evidence.UNKNOWN);
        });
  }

  private static Evidence worst(List<Path> files, Function<Path, Evidence> state) {
    return Collections.max(files.stream().map(state).toList());
  }

  /** Returns the JSON objects of a log, without the version line that a stream puts first. */
  private static List<JsonNode> entries(Path log) {
    List<JsonNode> entries = new ArrayList<>();
    try (InputStream in = DataFile.open(log)) {
      String text =
          new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceFirst("^v\\d+", "");
      JSON.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll(entries);
    } catch (JacksonException torn) {
      // A writer that has crashed leaves half an entry. The entries before it are still evidence.
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    return entries;
  }

  private static String pathOf(JsonNode entry) {
    return PartFolder.unescaped(entry.path("path").asString(""));
  }

  private static List<Path> list(Path folder, String names) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(entry -> nameOf(entry).matches(names)).sorted().toList();
    } catch (IOException absent) {
      return List.of();
    }
  }

  /** Resolves links among the folders, so that the log above a linked partition is found. */
  private static Path real(Path file) {
    try {
      return file.toAbsolutePath().getParent().toRealPath().resolve(file.getFileName());
    } catch (IOException error) {
      throw DataFile.unreadable(file.toString(), error);
    }
  }
}

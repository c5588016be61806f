package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.text.Compression;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The part files of one table, as Spark, Hive and pandas lay them out.
 *
 * @param parts in the same order on every machine
 * @param skipped subfolders that are not named key=value
 */
public record PartFolder(Path path, List<Part> parts, List<Path> skipped) {
  public static final Comparator<Part> BY_SIZE =
      Comparator.comparingLong(part -> part.path().toFile().length());

  /** The names that Spark and MapReduce give their parts. */
  private static final Pattern PART = Pattern.compile("part-([mr]-)?\\d{5,}([-._].*)?");

  /** The names of Hive, Athena and Trino, pyarrow, and Dask. */
  private static final Pattern OTHER_PART =
      Pattern.compile(
          "(?i)\\d{6}_\\d+(_copy_\\d+)?|\\d{8}_\\d{6}_\\d{5}_\\w{5}[-\\w]*|part[-._]?\\d+(\\.csv)?|.*\\.(libsvm|svm|part)");

  private static final Pattern NO_DATA =
      Pattern.compile(
          "(?i)\\..*|_[^=]*|(readme|licen[cs]e)(\\.(txt|rst|html|pdf))?|[^=]*\\.(md|crc)|.*_\\$folder\\$");
  private static final Pattern HELD_OUT =
      Pattern.compile("(?i)(.*[-._])?(test|valid|validation)([-._].*)?");
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final String NULL = "__HIVE_DEFAULT_PARTITION__";

  /**
   * One file of the table.
   *
   * @param partition the columns that its key=value folders give, from the outermost; "" for null
   */
  public record Part(Path path, Map<String, String> partition) {}

  /** Lists a folder in the order of the names; anything else has no parts. */
  public static PartFolder of(Path path) {
    return of(path, ReadingVersion.before(ReadingRule.NUMBERED_PARTS));
  }

  /** Lists a folder in the order of the table's rows. */
  public static PartFolder of(Path path, ReadingVersion reading) {
    List<Part> parts = new ArrayList<>();
    List<Path> skipped = new ArrayList<>();
    if (Files.isDirectory(path)) {
      collect(path, Map.of(), parts, skipped, reading);
    }
    return new PartFolder(path, List.copyOf(parts), List.copyOf(skipped));
  }

  private static void collect(
      Path folder,
      Map<String, String> partition,
      List<Part> parts,
      List<Path> skipped,
      ReadingVersion reading) {
    for (Path entry :
        reading.has(ReadingRule.NUMBERED_PARTS) ? byNumber(entries(folder)) : entries(folder)) {
      String[] keyAndValue = nameOf(entry).split("=", 2);
      if (!Files.isDirectory(entry)) {
        parts.add(new Part(entry, partition));
      } else if (keyAndValue.length == 2 && !partition.containsKey(unescaped(keyAndValue[0]))) {
        Map<String, String> inner = new LinkedHashMap<>(partition);
        inner.put(
            unescaped(keyAndValue[0]),
            keyAndValue[1].equals(NULL) ? "" : unescaped(keyAndValue[1]));
        collect(entry, inner, parts, skipped, reading);
      } else {
        skipped.add(entry);
      }
    }
  }

  private static List<Path> entries(Path folder) {
    return DataFile.list(folder).stream()
        .filter(entry -> !NO_DATA.matcher(nameOf(entry)).matches())
        .sorted(Comparator.comparing(PartFolder::nameOf))
        .toList();
  }

  /** Puts part.2 before part.10, as Dask does, if the names of the files differ only in numbers. */
  private static List<Path> byNumber(List<Path> entries) {
    if (entries.stream()
            .filter(Files::isRegularFile)
            .map(file -> NUMBER.matcher(nameOf(file)).replaceAll("0"))
            .distinct()
            .count()
        != 1) {
      return entries;
    }
    return entries.stream()
        .sorted(
            Comparator.comparing(entry ->
                NUMBER
                    .matcher(nameOf(entry))
                    .replaceAll(
                        digits -> "0".repeat(Math.max(0, 20 - digits.group().length())) + "$0")))
        .toList();
  }

  static String nameOf(Path file) {
    return file.getFileName().toString();
  }

  static String unescaped(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** Returns whether there are parts, with {@code _SUCCESS} or a name such as part-00000. */
  public boolean isMarked() {
    return parts.stream()
        .anyMatch(part ->
            PART.matcher(nameOf(part.path())).matches() || Files.exists(path.resolve("_SUCCESS")));
  }

  /** Returns whether the folder is marked, is the root of a table format, or has only parts. */
  public boolean isTable() {
    return isMarked()
        || DeadFiles.formatOf(path).isPresent()
        || (!parts.isEmpty() && parts.stream().allMatch(PartFolder::looksLikePart));
  }

  private static boolean looksLikePart(Part part) {
    String name = Compression.withoutExtension(nameOf(part.path()));
    return !part.partition().isEmpty()
        || ParquetFile.hasExtension(part.path())
        || OTHER_PART.matcher(name).matches()
        || (!name.contains(".")
            && Files.isRegularFile(part.path())
            && Files.isReadable(part.path())
            && ParquetFile.isParquet(part.path()));
  }

  /**
   * Returns the parts that are not empty. Spark writes an empty text for a task without rows.
   *
   * @param notes receives notes on what is left out
   * @throws DataException if the files are not one complete table
   */
  public List<Part> checkedParts(List<Note> notes) {
    requirePlainFolder();
    List<Part> filled = new ArrayList<>();
    List<String> empty = new ArrayList<>();
    for (Part part : parts) {
      if (DataFile.head(part.path(), 1).length == 0) {
        empty.add(path.relativize(part.path()).toString());
      } else {
        filled.add(part);
      }
    }
    if (filled.isEmpty()) {
      throw refused("has no part file with rows; at least one is needed");
    }
    requireAlike();
    requireLineEnds(filled, notes);
    if (!empty.isEmpty()) {
      notes.add(Note.of("empty part files: " + ColumnNames.listed(empty)));
    }
    if (!skipped.isEmpty()) {
      notes.add(
          Note.of(
              "subfolders that are not named key=value are not read: "
                  + ColumnNames.listed(
                      skipped.stream()
                          .map(folder -> path.relativize(folder).toString())
                          .toList())));
    }
    return filled;
  }

  private void requirePlainFolder() {
    DeadFiles.formatOf(path)
        .ifPresent(format -> {
          throw refused(
              "is %s, whose files may hold deleted rows; %s".formatted(format, DeadFiles.ADVICE));
        });
    if (Files.exists(path.resolve("_temporary")) && !Files.exists(path.resolve("_SUCCESS"))) {
      throw refused(
          "has _temporary but no _SUCCESS, so parts may be missing; let the job that writes it finish");
    }
    List<String> names = parts.stream().map(part -> nameOf(part.path())).toList();
    if (!names.stream().allMatch(HELD_OUT.asMatchPredicate())
        && names.stream().anyMatch(HELD_OUT.asMatchPredicate())) {
      throw refused(
          "has both training and held-out files; name them apart, with --data and --test");
    }
  }

  private void requireAlike() {
    boolean isParquet = parts.stream().anyMatch(part -> ParquetFile.isParquet(part.path()));
    Set<String> keys =
        parts.stream()
            .flatMap(part -> part.partition().keySet().stream())
            .collect(Collectors.toSet());
    for (Part part : parts) {
      if (isParquet && !ParquetFile.isParquet(part.path())) {
        throw refused(
            part,
            "is damaged, or is not Parquet as other parts are; write it again or move it away");
      }
      if (!part.partition().keySet().equals(keys)) {
        throw refused(
            part, "lacks a key=value folder that other parts have; all parts need the same keys");
      }
    }
  }

  /** A text that was cut within its last cell has no other sign of damage. */
  private void requireLineEnds(List<Part> filled, List<Note> notes) {
    List<Part> plain =
        filled.stream()
            .filter(part ->
                Compression.withoutExtension(nameOf(part.path())).equals(nameOf(part.path())))
            .toList();
    List<Part> open = plain.stream().filter(part -> !endsLine(part.path())).toList();
    if (!open.isEmpty() && open.size() < plain.size()) {
      throw refused(
          open.get(0),
          "seems truncated: unlike other parts it ends within a line; copy it again, or end it with a line break");
    }
    if (!open.isEmpty() && !ParquetFile.isParquet(open.get(0).path())) {
      notes.add(
          Note.warning(
              "%s ends within a line, and may be truncated"
                  .formatted(path.relativize(open.get(0).path()))));
    }
  }

  private static boolean endsLine(Path file) {
    if (ParquetFile.isParquet(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(Files.size(file) - 1);
      return in.read() == '\n';
    } catch (IOException error) {
      throw DataFile.unreadable(file.toString(), error);
    }
  }

  private DataException refused(String reason) {
    return new DataException(path + " " + reason).sharing("the folder " + reason);
  }

  /** Returns the error for a part; {@code reason} must be a constant. */
  DataException refused(Part part, String reason) {
    return numbered(
        part, new DataException(part.path() + " " + reason).sharing("the file " + reason));
  }

  /** Runs a step that reads {@code part}, and adds the part's number to a shareable error. */
  <T> T reading(Part part, Supplier<T> step) {
    try {
      return step.get();
    } catch (DataException error) {
      throw numbered(part, error);
    }
  }

  /** A part's path may hold values of a column, so other machines learn only its number. */
  DataException numbered(Part part, DataException error) {
    return ShareableText.attachInput(
        error,
        "part %d of %d, in the order of their names"
            .formatted(parts.indexOf(part) + 1, parts.size()),
        "the file is invalid; the log of the node has the reason");
  }
}

package dev.starling.data.source;

import dev.starling.change.Change;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.LoadProgress;
import dev.starling.data.ReadingVersion;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.DataSetBuilder;
import dev.starling.data.sample.RowLottery;
import dev.starling.data.table.TableScan;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The files of a source with the option {@code sharded}, of which each node holds only some rows.
 * The table that was opened last is kept while its files are unchanged, so that a run and its
 * defaults share one survey. Thread-safe.
 */
public final class ShardedTable {
  public static final String OPTION = "sharded";

  /** The source options that need all rows in one place. */
  private static final List<String> UNSUPPORTED =
      List.of("by", "holdout-by", "validation", "test", "sample-weights", "schema", "missing");

  private static final int DIGESTED_BYTES = 1 << 16;
  private static final AtomicReference<ShardedTable> LATEST = new AtomicReference<>();

  private record Key(SourceSpec source, long seed, String digestOfEnds, List<Long> modifiedMs) {}

  private final Key key;
  private final TableScan scan;
  private TableScan.Summary summary;
  private volatile String digest;

  private ShardedTable(Key key) {
    this.key = key;
    scan =
        new TableScan(
            FileSamples.input(key.source().path(), key.source(), null), key.source(), key.seed());
  }

  public static boolean isSharded(String spec) {
    return SourceSpec.parse(spec).options().containsKey(OPTION);
  }

  /** Returns what a source would need to be sharded; empty if it lacks nothing. */
  public static Optional<String> missingFor(String spec) {
    if (!DataSources.isTable(spec)
        || DataSources.hasFilesPerSite(spec)
        || !DataSources.pipes(spec).isEmpty()
        || DataSources.isLibsvm(spec)) {
      return Optional.of("one table in a file or in part files, and not in LIBSVM format");
    }
    if (!ReadingVersion.of(SourceSpec.parse(spec)).has(Change.SHARDED_TABLES)) {
      return Optional.of("data.reading above " + ReadingVersion.before(Change.SHARDED_TABLES));
    }
    return UNSUPPORTED.stream()
        .filter(SourceSpec.parse(spec).options()::containsKey)
        .findFirst()
        .map(option -> "a table without the option " + option);
  }

  /**
   * Reads the format of a table.
   *
   * @param folder fallback directory for files that are not at the path in {@code spec}; may be
   *     null
   */
  public static ShardedTable open(String spec, long seed, Path folder) {
    SourceSpec located = DataSources.located(SourceSpec.parse(spec), folder);
    Map<String, String> options = new LinkedHashMap<>(located.options());
    options.remove(OPTION);
    SourceSpec source =
        new SourceSpec(located.argument(), located.kind(), located.argument(), options);
    FileSamples.requireKnownOptions(source);
    List<Path> files = SiteFiles.paths(source).toList();
    Key key =
        new Key(
            source,
            seed,
            digestOf(files),
            files.stream().map(file -> file.toFile().lastModified()).toList());
    ShardedTable table = LATEST.get();
    if (table == null || !table.key.equals(key)) {
      table = new ShardedTable(key);
      LATEST.set(table);
    }
    return table;
  }

  private static String digestOf(List<Path> files) {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException error) {
      throw new AssertionError("every JDK has SHA-256", error);
    }
    for (Path file : files) {
      try (InputStream in = Files.newInputStream(file)) {
        long bytes = Files.size(file);
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(bytes).flip());
        digest.update(in.readNBytes(DIGESTED_BYTES));
        in.skipNBytes(bytes - 2 * DIGESTED_BYTES);
        digest.update(in.readNBytes(DIGESTED_BYTES));
      } catch (IOException error) {
        throw DataFile.unreadable(file.toString(), error);
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /**
   * Returns the SHA-256 of each file's size, first 64 KiB and last 64 KiB, followed by the CRC of
   * all their bytes.
   */
  public String digest() {
    if (digest == null) {
      List<Path> files = SiteFiles.paths(key.source()).toList();
      CRC32C checksum = new CRC32C();
      for (Path file : files) {
        LoadProgress.report(0, 0);
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
          in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException error) {
          throw DataFile.unreadable(file.toString(), error);
        }
      }
      digest = key.digestOfEnds() + Long.toHexString(checksum.getValue());
    }
    return digest;
  }

  /**
   * Returns this table if the submitter has the same files. The error does not reveal the digest,
   * with which a submitter could get sampled rows of files that it does not have.
   */
  public ShardedTable requireDigest(String ofSubmitter) {
    if (!digest().equals(ofSubmitter)) {
      String reason = "the files differ from the submitter's; copy the same files to this node";
      throw ShareableText.attach(new DataException(scan.name() + ": " + reason), reason);
    }
    return this;
  }

  public TableScan scan() {
    return scan;
  }

  /** Returns the merged surveys, which only the first call requests. */
  public synchronized TableScan.Summary summary(Consumer<Consumer<byte[]>> surveys) {
    if (summary == null) {
      summary = scan.infer(surveys);
    }
    return summary;
  }

  /** Reads all rows of one set; see {@link StratifiedHoldOut} for their numbers. */
  public DataSet readSet(int set, DataSchema schema) {
    DataSetBuilder rows =
        new DataSetBuilder(scan.name(), schema, scan.expectedRows() * RowLottery.shareOf(set));
    scan.read(schema, line -> scan.lottery().setOf(line) == set ? rows : null);
    return rows.build();
  }
}

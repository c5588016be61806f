package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.Digests;
import dev.starling.data.LoadProgress;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.sample.DataSetBuilder;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.sample.SplitPoints;
import dev.starling.data.sample.SplitWarnings;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.ChunkedTable;
import dev.starling.data.table.RelatedRows;
import dev.starling.data.table.ScanSurvey;
import dev.starling.data.table.TableFile;
import dev.starling.data.table.TableScan;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The files of a source with the option {@code sharded}, of which each node holds only some rows.
 * The table that was opened last is kept while its files are unchanged, so that a run and its
 * defaults share one survey. Thread-safe.
 */
public final class ShardedTable {

  /** The source options that need all rows in one place. */
  private static final List<String> UNSUPPORTED = List.of("by", "schema", "missing");

  /** The source options that choose or weight the held-out rows. */
  private static final List<String> HOLD_OUT =
      List.of("holdout-by", "validation", "test", "sample-weights");

  /** The names of the sets. Those of the held-out sets are also the options for their files. */
  private static final List<String> SETS = List.of("train", "validation", "test");

  private static final int HEAD_CELLS = 2_000_000;
  private static final int DIGESTED_BYTES = 1 << 16;
  private static final AtomicReference<ShardedTable> LATEST = new AtomicReference<>();

  private record Key(
      SourceSpec source,
      long seed,
      DataSchema known,
      List<Path> files,
      String digestOfEnds,
      List<Long> modifiedMs) {}

  /**
   * The result of surveying all files.
   *
   * @param table the survey of the file with the training set
   * @param sample a bounded sample of each set
   * @param rowsOfSets the samples in each set, including those of held-out files
   */
  public record Summary(ScanSurvey.Result table, DataSplit sample, List<Long> rowsOfSets) {}

  private final Key key;
  private final ChunkedTable table;
  private final Map<Map.Entry<Integer, DataSchema>, TableScan> heldOut = new ConcurrentHashMap<>();
  private final AtomicReference<List<byte[]>> offeredSample = new AtomicReference<>();
  private volatile SplitPoints points;
  private volatile String digest;
  private Summary summary;

  private ShardedTable(Key key) {
    this.key = key;
    table = chunked(key.source(), key.known());
  }

  private static ChunkedTable chunked(SourceSpec source, DataSchema known) {
    return new ChunkedTable(FileSamples.input(source.path(), source, known), source, known);
  }

  /** Returns whether a source has held-out files, a column to hold out by, or sample weights. */
  public static boolean hasHoldOutOption(SourceSpec spec) {
    return HOLD_OUT.stream().anyMatch(spec::has);
  }

  /** Returns what a source would need to be sharded; empty if it lacks nothing. */
  public static Optional<String> missingFor(DataSource source) {
    if (!source.isTable()
        || source.hasClients()
        || !source.pipes().isEmpty()
        || source.isLibsvm()) {
      return Optional.of("one table in a file or in part files, and not in LIBSVM format");
    }
    if (!source.name().validates()) {
      return Optional.of("a validation set");
    }
    if (hasHoldOutOption(source.name())
        && source.missingFiles().isEmpty()
        && heldOutFiles(source.spec()).map(DataSource::new).anyMatch(DataSource::hasClients)) {
      return Optional.of("validation and test sets that are one table each");
    }
    return UNSUPPORTED.stream()
        .filter(source.name()::has)
        .findFirst()
        .map(option -> "a table without the option " + option);
  }

  private static Stream<SourceSpec> heldOutFiles(SourceSpec source) {
    return SETS.stream().map(source::beside).filter(Objects::nonNull);
  }

  private static SourceSpec without(String option, SourceSpec source) {
    return source.ofFile(source.kind(), source.path(), name -> !name.equals(option));
  }

  /**
   * Reads the format of a table.
   *
   * @param known the schema of the model that the run continues; null to infer one
   */
  public static ShardedTable open(DataSource data, long seed, DataSchema known) {
    SourceSpec source = without(SourceSpec.SHARDED, data.spec());
    if (known != null) {
      // The model adds this option only after the survey, and it cannot change a known schema.
      source = without(SourceSpec.EMBED, source);
    }
    FileSamples.requireKnownOptions(source);
    List<Path> files = data.files();
    String ends = digestOf(files);
    List<Long> modifiedMs = files.stream().map(file -> file.toFile().lastModified()).toList();
    Key key = new Key(source, seed, known, files, ends, modifiedMs);
    ShardedTable table = LATEST.get();
    if (table == null || !table.key.equals(key)) {
      table = new ShardedTable(key);
      LATEST.set(table);
    }
    return table;
  }

  private static String digestOf(List<Path> files) {
    MessageDigest digest = Digests.sha256();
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
      CRC32C checksum = new CRC32C();
      for (Path file : key.files()) {
        LoadProgress.report(0, 0);
        try {
          Digests.update(checksum, file);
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
      throw ShareableText.attach(new DataException(name() + ": " + reason), reason);
    }
    return this;
  }

  public String name() {
    return table.name();
  }

  /** Returns the schema of the model that the run continues. */
  public Optional<DataSchema> known() {
    return Optional.ofNullable(key.known());
  }

  /** Returns the approximate number of rows times columns, with the rows of held-out files. */
  public long cells() {
    long others =
        heldOutFiles(key.source())
            .mapToLong(file -> FileSamples.input(file.path(), file, null).expectedRows())
            .sum();
    return (table.expectedRows() + others) * table.columns();
  }

  /**
   * Returns the value of {@code holdout-by} for the {@link RelatedRows} among the first rows; empty
   * if there are none, or if a test file or that option decides the test set.
   */
  public Optional<String> detectHoldOutColumn() {
    SourceSpec source = key.source();
    if (source.has("test")
        || source.has(FileSplit.HOLDOUT_BY)
        || !ReadingVersion.of(source).has(ReadingRule.RELATED_ROWS)) {
      return Optional.empty();
    }
    try (TableFile head =
        new TableFile(
            FileSamples.input(source.path(), source, null).head(HEAD_CELLS / table.columns()))) {
      head.keepRelatingColumns();
      return new RelatedRows(head.open(source, new ArrayList<>()))
          .keys(false)
          .findFirst()
          .map(found -> (found.times() == null ? "group:" : "time:") + found.column().name());
    } catch (DataException tooAlike) {
      // The first rows of a sorted table may have one class. The survey reports real faults.
      return Optional.empty();
    }
  }

  /** Returns {@link ChunkedTable#splitPoints}. Nodes get them from the submitter instead. */
  public SplitPoints points() {
    if (points == null) {
      points = table.splitPoints(key.seed());
    }
    return points;
  }

  /** Returns the scan of the file with the training set. */
  public TableScan scan(SplitPoints cuts) {
    return new TableScan(table, key.seed(), cuts);
  }

  /** Returns the scan of the file with a set; see {@link StratifiedHoldOut} for their numbers. */
  public TableScan scanOf(int set, SplitPoints cuts, DataSchema schema) {
    return hasOwnFile(set)
        ? heldOut.computeIfAbsent(Map.entry(set, schema), any -> openHeldOut(set, schema))
        : scan(cuts);
  }

  private boolean hasOwnFile(int set) {
    return !key.source().option(SETS.get(set)).isEmpty();
  }

  private TableScan openHeldOut(int set, DataSchema schema) {
    ChunkedTable file =
        chunked(without(FileSplit.HOLDOUT_BY, key.source().beside(SETS.get(set))), schema);
    return new TableScan(
        set == StratifiedHoldOut.TEST
            ? file
            : file.weightedBy(key.source().option("sample-weights")),
        key.seed(),
        SplitPoints.allIn(set));
  }

  /**
   * Returns the summary. Only the first call requests the surveys of the training file's chunks,
   * and reads the held-out files.
   */
  public synchronized Summary summary(Consumer<Consumer<byte[]>> surveys) {
    if (summary == null) {
      ScanSurvey all = new ScanSurvey(scan(points()));
      surveys.accept(all::merge);
      summary = summarise(all.result());
    }
    return summary;
  }

  private Summary summarise(ScanSurvey.Result main) {
    DataSchema schema = main.schema();
    List<ScanSurvey.Result> ofSets =
        IntStream.range(0, SETS.size())
            .mapToObj(set -> hasOwnFile(set) ? survey(scanOf(set, points(), schema)) : main)
            .toList();
    DataSplit sample = sample(points(), schema, set -> ofSets.get(set).sample());
    List<String> notes = new ArrayList<>(main.notes());
    IntStream.range(0, SETS.size())
        .filter(this::hasOwnFile)
        .forEach(set -> notes.addAll(ofSets.get(set).notes()));
    if (main.meanWeight() > 0 && sample.validation().weights() == null) {
      notes.add(SampleWeights.UNWEIGHTED_VALIDATION);
    }
    notes.addAll(
        key.known() == null ? SplitWarnings.ofColumns(sample.train(), sample.schema()) : List.of());
    return new Summary(
        main,
        sample.withNotes(notes),
        IntStream.range(0, SETS.size())
            .mapToObj(set -> ofSets.get(set).rowsOfSets().get(set))
            .toList());
  }

  private static ScanSurvey.Result survey(TableScan scan) {
    ScanSurvey survey = new ScanSurvey(scan);
    IntStream.range(0, scan.table().chunks()).forEach(survey::read);
    return survey.result();
  }

  /** Spares the next {@link #readSample} its pass over the training file. */
  public void offerSample(List<byte[]> blocks) {
    offeredSample.set(blocks);
  }

  /** Returns the same sample as the {@link #summary} has, without a survey. */
  public DataSplit readSample(SplitPoints cuts, DataSchema schema) {
    return sample(
        cuts, schema, set -> set == StratifiedHoldOut.TRAIN ? offeredSample.getAndSet(null) : null);
  }

  /**
   * @param blocks gives the sampled rows of a set's file, or null if they must be read
   */
  private DataSplit sample(SplitPoints cuts, DataSchema schema, IntFunction<List<byte[]>> blocks) {
    List<DataSetBuilder> sets =
        IntStream.range(0, SETS.size())
            .mapToObj(set ->
                new DataSetBuilder(
                    scanOf(set, cuts, schema).name() + (hasOwnFile(set) ? "" : " " + SETS.get(set)),
                    schema,
                    0))
            .toList();
    for (int file = 0; file < SETS.size(); file++) {
      if (file == StratifiedHoldOut.TRAIN || hasOwnFile(file)) {
        TableScan scan = scanOf(file, cuts, schema);
        TableScan.Router router =
            (line, set) -> scan.lottery().isSampled(line, set) ? sets.get(set) : null;
        Optional.ofNullable(blocks.apply(file))
            .ifPresentOrElse(
                rows -> scan.read(rows, schema, router), () -> scan.read(schema, router));
      }
    }
    return new DataSplit(sets.get(0).build(), sets.get(1).build(), sets.get(2).build(), schema);
  }

  /** Reads all rows of one set. */
  public DataSet readSet(int wanted, SplitPoints cuts, DataSchema schema) {
    TableScan scan = scanOf(wanted, cuts, schema);
    DataSetBuilder rows =
        new DataSetBuilder(
            scan.name(),
            schema,
            scan.table().expectedRows() * scan.lottery().points().shareOf(wanted));
    scan.read(schema, (line, set) -> set == wanted ? rows : null);
    return rows.build();
  }
}

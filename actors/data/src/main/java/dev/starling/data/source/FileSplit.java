package dev.starling.data.source;

import dev.starling.data.Clients;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceRows;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.sample.RowCopies;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.sample.SplitWarnings;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.JoinedTable;
import dev.starling.data.table.RelatedRows;
import dev.starling.data.table.format.Note;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Reads a file, or the files of several clients, into training, validation and test sets. Decides
 * which rows are held out, and records the client of each row. Used once, by one thread.
 */
final class FileSplit {

  /** The source option that names the column of clients. */
  static final String BY = "by";

  /** The source option that names the column by which rows are held out. */
  static final String HOLDOUT_BY = "holdout-by";

  private static final String WEIGHTS = "sample-weights";

  private final SourceSpec source;
  private final ReadingVersion reading;
  private final FileSamples files;
  private final long seed;

  /** The preprocessing to apply; null to fit one. */
  private final DataSchema known;

  /** Null unless the source has files per client. */
  private final JoinedTable joined;

  private final List<String> notes = new ArrayList<>();
  private final List<String> heldOutWarnings = new ArrayList<>();
  private SampleFile file;
  private boolean hasTestRows;

  /** The group of each drawn row; null unless rows are held out together. */
  private int[] groups;

  private boolean isByTime;
  private List<String> validationClients = List.of();
  private List<String> testClients = List.of();

  private FileSplit(SourceSpec source, FileSamples files, long seed, DataSchema known) {
    this.source = source;
    this.files = files;
    this.seed = seed;
    this.known = known;
    reading = ReadingVersion.of(source);
    joined = files.joined();
  }

  /**
   * Reads and splits {@code source}.
   *
   * @param known the preprocessing to apply; null to fit one on the training set
   * @param stored the set of each sample; drawn instead if there is another number of samples. If
   *     some are {@link StratifiedHoldOut#OPEN}, those are drawn.
   */
  static DataSplit read(DataSource source, long seed, DataSchema known, byte[] stored) {
    return FileSamples.read(
        source, known, files -> new FileSplit(source.spec(), files, seed, known).read(stored));
  }

  /** Returns whether a stored split has a set for each sample of a file. */
  static boolean fits(byte[] stored, SampleFile file) {
    return stored.length > 0 && stored.length == file.size();
  }

  private DataSplit read(byte[] stored) {
    HoldOutColumn heldBy = HoldOutColumn.parse(source.option(HOLDOUT_BY));
    if (detectsRelatedRows()) {
      files.keepRelatingColumns();
    }
    open(heldBy.name());
    Optional<double[]> times =
        heldBy.name().isEmpty()
            ? Optional.empty()
            : heldBy.times(file.name(), file.cells(heldBy.name()), source);
    if (times.isPresent()) {
      // Unlike the id of a group, a time is a useful feature of unseen rows.
      open("");
    }
    List<String> clients =
        clientColumn().isEmpty() ? List.of() : filledCells(clientColumn(), "--split by");
    byte[] parts =
        fits(stored, file)
                && IntStream.range(0, stored.length)
                    .allMatch(row -> stored[row] != StratifiedHoldOut.OPEN)
            ? stored
            : parts(clients, heldBy, times, stored);
    if (known == null && reading.has(ReadingRule.STRATIFIED_SPLIT)) {
      file = file.withCategoriesOf(row -> parts[row] == StratifiedHoldOut.TRAIN, notes);
    }
    SampleReader.OtherPart validation = other("validation");
    SampleReader.OtherPart test = other("test");
    validationClients = select(clients, parts, StratifiedHoldOut.VALIDATION);
    testClients = select(clients, parts, StratifiedHoldOut.TEST);
    boolean isScaled = known == null && FileSamples.isScaled(source);
    DataSplit data = SampleReader.split(file, parts, known, isScaled, validation, test, notes);
    if (validation == null && source.validates() && reading.has(ReadingRule.WEIGHTED_VALIDATION)) {
      DataSet weighted =
          SampleWeights.ofHeldOut(data.validation(), file, parts, StratifiedHoldOut.VALIDATION);
      data = data.withHeldOut(weighted, data.test());
    }
    if (test == null && reading.has(ReadingRule.WEIGHTED_TEST)) {
      DataSet weighted = SampleWeights.ofHeldOut(data.test(), file, parts, StratifiedHoldOut.TEST);
      data = data.withHeldOut(data.validation(), weighted);
    }
    return annotated(
        data,
        Clients.of(
            select(clients, parts, StratifiedHoldOut.TRAIN),
            validationClients,
            testClients,
            reading.has(ReadingRule.NUMBERED_CLIENTS)),
        parts);
  }

  /** Returns the column of clients; "" if there is none. */
  private String clientColumn() {
    return source.option(BY).isEmpty() && joined != null
        ? joined.clientColumn()
        : source.option(BY);
  }

  /** Opens the samples, without the column of clients and {@code excluded} among the features. */
  private void open(String excluded) {
    notes.clear();
    file = files.samples(notes, source.option(BY), excluded);
  }

  private List<String> filledCells(String column, String purpose) {
    List<String> cells = file.cells(column);
    long empty = cells.stream().filter(String::isEmpty).count();
    if (empty > 0) {
      throw new DataException(
          "%s: column '%s' is empty in %,d of %,d rows, but %s needs a value in each"
              .formatted(file.name(), column, empty, cells.size(), purpose));
    }
    return cells;
  }

  /** Returns the set of each sample. Test rows that the clients' files supply stay test rows. */
  private byte[] parts(
      List<String> clients, HoldOutColumn heldBy, Optional<double[]> times, byte[] stored) {
    List<String> sets = joined == null ? List.of() : file.cells(joined.setColumn());
    int[] all = IntStream.range(0, file.size()).toArray();
    int[] free =
        Arrays.stream(all)
            .filter(row -> sets.isEmpty() || !sets.get(row).equals(JoinedTable.TEST))
            .toArray();
    hasTestRows = free.length < file.size();
    if (hasTestRows && !source.option("test").isEmpty()) {
      throw new DataException(file.name() + " has test files of its own; remove --test");
    }
    StratifiedHoldOut holdOut =
        new StratifiedHoldOut(
            file.name(),
            seed,
            source.option("validation").isEmpty(),
            source.option("test").isEmpty() && !hasTestRows);
    byte[] ofFree;
    if (heldBy.name().isEmpty()) {
      ofFree = drawRelated(holdOut, clients, free).orElseGet(() -> draw(holdOut, clients, free));
    } else {
      int[] ids = times.isPresent() ? null : ids(filledCells(heldBy.name(), "--holdout-by"), all);
      ofFree = drawBy(new RelatedRows.Key(heldBy, ids, times.orElse(null)), holdOut, clients, free);
      notes.add(heldBy.note(isByTime, true));
    }
    if (fits(stored, file)) {
      ofFree = keeping(stored, ofFree, free);
    }
    byte[] parts = new byte[file.size()];
    Arrays.fill(parts, StratifiedHoldOut.TEST);
    for (int i = 0; i < free.length; i++) {
      parts[free[i]] = ofFree[i];
    }
    return parts;
  }

  private byte[] drawBy(
      RelatedRows.Key key, StratifiedHoldOut holdOut, List<String> clients, int[] rows) {
    isByTime = key.times() != null;
    RelatedRows.Key drawn = key.of(rows);
    groups = drawn.groups();
    return drawn.split(holdOut, ids(clients, rows), classes(rows));
  }

  private boolean detectsRelatedRows() {
    return FileSamples.isTable(source)
        && source.option(HOLDOUT_BY).isEmpty()
        && reading.has(ReadingRule.RELATED_ROWS);
  }

  /** Splits by the first column that relates rows, if the test rows are to be new in it. */
  private Optional<byte[]> drawRelated(
      StratifiedHoldOut holdOut, List<String> clients, int[] rows) {
    if (!detectsRelatedRows() || !(holdOut.validates() || holdOut.tests())) {
      return Optional.empty();
    }
    RelatedRows related = new RelatedRows(file);
    for (var keys = related.keys(!holdOut.tests()).iterator(); keys.hasNext(); ) {
      RelatedRows.Key key = keys.next();
      if (!holdOut.tests() && !hasNewTestRows(related, key, rows)) {
        continue;
      }
      byte[] parts = drawBy(key, holdOut, clients, rows);
      int[] trained =
          IntStream.range(0, rows.length)
              .filter(i -> parts[i] == StratifiedHoldOut.TRAIN)
              .map(i -> rows[i])
              .toArray();
      if (RowCopies.count(ids(clients, trained)) == RowCopies.count(ids(clients, rows))) {
        boolean isExcluded =
            !isByTime
                && known == null
                && !related.isAskedFor(key)
                && tryToExclude(key.column().name());
        heldOutWarnings.add(
            key.column().note(isByTime, isExcluded) + " (--holdout-by none splits at random)");
        return Optional.of(parts);
      }
      // Each client needs training rows.
      groups = null;
      isByTime = false;
    }
    return Optional.empty();
  }

  /** With {@code --missing drop}, a column that decides which rows there are has to stay. */
  private boolean tryToExclude(String column) {
    int size = file.size();
    open(column);
    if (file.size() == size) {
      return true;
    }
    open("");
    return false;
  }

  private boolean hasNewTestRows(RelatedRows related, RelatedRows.Key key, int[] free) {
    if (hasTestRows) {
      return key.areNewBeside(free);
    }
    return FileSamples.read(
        new DataSource(source.beside("test")),
        file.schema(),
        test -> {
          test.keepRelatingColumns();
          return related.areNew(key, test.samples());
        });
  }

  /** Keeps the sets of a start model's rows, with their groups if that leaves rows to hold out. */
  private byte[] keeping(byte[] stored, byte[] drawn, int[] rows) {
    byte[] given = new byte[rows.length];
    for (int i = 0; i < rows.length; i++) {
      // Rows that were held out may no longer be the latest.
      given[i] =
          isByTime && stored[rows[i]] != StratifiedHoldOut.TRAIN
              ? StratifiedHoldOut.OPEN
              : stored[rows[i]];
    }
    return Optional.ofNullable(groups)
        .flatMap(together -> StratifiedHoldOut.keeping(given, drawn, together))
        .or(() ->
            StratifiedHoldOut.keeping(given, drawn, IntStream.range(0, rows.length).toArray()))
        .orElse(drawn);
  }

  /** Draws the set of each of {@code rows}, or of each group of copies if there are many. */
  private byte[] draw(StratifiedHoldOut holdOut, List<String> clients, int[] rows) {
    if (!reading.has(ReadingRule.STRATIFIED_SPLIT)) {
      return holdOut.random(rows.length);
    }
    int[] classes = classes(rows);
    Optional<int[]> copies =
        file.codedCells()
            .filter(any -> reading.has(ReadingRule.COPIES_IN_ONE_SET))
            .filter(any -> holdOut.validates() || holdOut.tests())
            .flatMap(cells -> RowCopies.groups(cells, rows, classes));
    int[] ofClients = ids(clients, rows);
    if (copies.isPresent()) {
      groups = copies.get();
      heldOutWarnings.add("warning: " + RowCopies.note(groups));
      if (clients.isEmpty()) {
        return holdOut.grouped(groups, ofClients, classes, "");
      }
      // A group that spanned clients could take all training rows from one of them.
      long[] keys = new long[rows.length];
      Arrays.setAll(keys, i -> (long) ofClients[i] << Integer.SIZE | groups[i]);
      return holdOut.grouped(RowCopies.numbered(keys), ofClients, classes, "");
    }
    return clients.isEmpty() && file.schema().target().isNumber()
        ? holdOut.random(rows.length)
        : holdOut.stratified(ofClients, classes);
  }

  /** Numbers the values of {@code rows} from 0 in order of appearance; all 0 without cells. */
  private static int[] ids(List<String> cells, int[] rows) {
    Map<String, Integer> ids = new HashMap<>();
    return Arrays.stream(rows)
        .map(row -> cells.isEmpty() ? 0 : ids.computeIfAbsent(cells.get(row), cell -> ids.size()))
        .toArray();
  }

  private int[] classes(int[] rows) {
    if (file.schema().target().isNumber()) {
      return new int[rows.length];
    }
    double[] targets = file.targets();
    return Arrays.stream(rows).map(row -> (int) targets[row]).toArray();
  }

  private static List<String> select(List<String> cells, byte[] parts, byte part) {
    return IntStream.range(0, cells.size())
        .filter(row -> parts[row] == part)
        .mapToObj(cells::get)
        .toList();
  }

  /** Returns the validation or test set that an option names, or null. */
  private SampleReader.OtherPart other(String part) {
    SourceSpec beside = source.beside(part);
    if (beside == null) {
      return null;
    }
    return schema ->
        FileSamples.read(
            new DataSource(beside),
            schema,
            otherFiles -> {
              FileSplit other = new FileSplit(beside, otherFiles, seed, schema);
              other.open("");
              heldOutWarnings.addAll(Note.lines(otherFiles.warnings()));
              if (part.equals("test") && other.file.hasColumn(other.clientColumn())) {
                testClients = other.file.cells(other.clientColumn());
              } else if (other.file.hasColumn(other.clientColumn())) {
                validationClients = other.file.cells(other.clientColumn());
              }
              String weights = source.option(WEIGHTS);

              if (part.equals("validation")
                  && reading.has(ReadingRule.WEIGHTED_VALIDATION)
                  && SampleWeights.areIn(other.file::hasColumn, weights)) {
                return readWeighted(beside, schema);
              }
              if (part.equals("test")
                  && reading.has(ReadingRule.WEIGHTED_TEST)
                  && SampleWeights.areIn(other.file::hasColumn, weights)) {
                try {
                  return readWeighted(beside, schema);
                } catch (DataException unusable) {
                  heldOutWarnings.add(SampleWeights.unusable(unusable));
                }
              }
              return SampleReader.all(other.file, schema);
            });
  }

  private DataSet readWeighted(SourceSpec heldOut, DataSchema schema) {
    return DataSources.readAll(
        new DataSource(heldOut.with(WEIGHTS, source.option(WEIGHTS))), schema, warning -> {});
  }

  /** Adds the clients, and warnings about the split. */
  private DataSplit annotated(DataSplit data, Clients clients, byte[] parts) {
    List<String> all = new ArrayList<>(known == null ? data.notes() : Note.lines(files.warnings()));
    all.addAll(heldOutWarnings);
    Set<String> trained = new HashSet<>(clients.names());
    long untrained =
        testClients.stream().distinct().filter(client -> !trained.contains(client)).count();
    if (!trained.isEmpty() && testClients.isEmpty()) {
      all.add("the test set does not name its clients, so there are no scores per client");
    } else if (!trained.isEmpty() && untrained > 0) {
      all.add("clients with test rows only, which get no learner: %,d".formatted(untrained));
    }
    if (reading.has(ReadingRule.WEIGHTED_VALIDATION)
        && data.train().weights() != null
        && data.validation().weights() == null) {
      all.add(SampleWeights.UNWEIGHTED_VALIDATION);
    }
    if (known == null && reading.has(ReadingRule.STRATIFIED_SPLIT)) {
      all.addAll(SplitWarnings.ofClasses(data));
      all.addAll(
          FileSamples.isTable(source)
              ? SplitWarnings.ofColumns(data.train(), data.schema())
              : List.of());
      boolean drawsTest = source.option("test").isEmpty() && !hasTestRows;
      if (FileSamples.isTable(source)
          && source.option(HOLDOUT_BY).isEmpty()
          && (drawsTest || source.option("validation").isEmpty())
          && groups == null
          && !isByTime) {
        all.addAll(
            SplitWarnings.ofRows(data.train(), data.schema(), drawsTest ? "test" : "validation"));
      }
    }
    return new DataSplit(
        data.train(),
        data.validation(),
        data.test(),
        data.schema(),
        all,
        clients,
        parts,
        SourceRows.of(parts, file.dropped()));
  }
}

package dev.starling.data.table;

import static dev.starling.data.sample.SplitWarnings.IDENTIFIER;
import static dev.starling.data.sample.SplitWarnings.PERSON;

import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.sample.RowCopies;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableOptions;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the columns by which a table's rows belong together, so that a random split would flatter a
 * model. The rules are this project's own, and do not depend on the seed.
 *
 * <p>An <em>identifier</em> has many values with several rows each, and either its name says so, or
 * it is text whose rows share their target. A <em>date</em> counts if neighbours in time have
 * similar targets, in the whole table or within the categories of a column (von Neumann's ratio).
 */
public final class RelatedRows {
  /** Such a date stands for an age, and says nothing of when a row was recorded. */
  private static final Pattern BIRTH = Pattern.compile("(?i).*birth.*|dob|born");

  private static final Pattern CODE = Pattern.compile("[^\\s\\d]*+( (?=\\d))?\\d\\S*");

  private static final int MIN_PERSONS = 10;

  /** A column with fewer values, such as {@code airline_id}, is an ordinary category. */
  private static final int MIN_THINGS = 50;

  /** With fewer pairs of rows, or fewer different classes in them, similarity may be chance. */
  private static final int MIN_PAIRS = 50;

  private static final int MIN_DIFFERENCES = 10;
  private static final int MAX_COLUMNS = 100;

  /** The most that the targets of related rows differ, relative to those of any two rows. */
  private static final double GROUP_RATIO = 0.1;

  private static final double TIME_RATIO = 0.5;

  private final TableSamples samples;
  private final TableFormat format;

  /** Null until needed, like {@link #shuffled}. */
  private double[] targets;

  private int[] shuffled;

  /** A column, with either each sample's group, numbered from 0, or each sample's time. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Key(HoldOutColumn column, int[] groups, double[] times) {
    /** Returns the key of some samples, with their groups numbered anew. */
    public Key of(int[] rows) {
      return times == null
          ? new Key(
              column,
              RowCopies.numbered(Arrays.stream(rows).mapToLong(row -> groups[row]).toArray()),
              null)
          : new Key(column, null, Arrays.stream(rows).mapToDouble(row -> times[row]).toArray());
    }

    /** Returns each sample's set; see {@link StratifiedHoldOut#grouped}. */
    public byte[] split(StratifiedHoldOut holdOut, int[] clients, int[] classes) {
      return times == null
          ? holdOut.grouped(groups, clients, classes, column.name())
          : holdOut.latest(times, column.name());
    }

    /** Like {@link #areNew}, for test rows that are all samples but the ascending {@code rows}. */
    public boolean areNewBeside(int[] rows) {
      IntStream test =
          IntStream.range(0, times == null ? groups.length : times.length)
              .filter(row -> Arrays.binarySearch(rows, row) < 0);
      return times == null
          ? areOthers(
              test.mapToLong(row -> groups[row]), Arrays.stream(rows).mapToLong(row -> groups[row]))
          : areLater(
              test.mapToDouble(row -> times[row]),
              Arrays.stream(rows).mapToDouble(row -> times[row]));
    }
  }

  /** The file must be a table that was opened with the columns that {@link #mayRelate}. */
  public RelatedRows(SampleFile file) {
    samples = (TableSamples) file;
    format = samples.table().format();
  }

  /** An identifier relates rows even if it is no feature. */
  static boolean mayRelate(TableFormat format, TableOptions options, int column) {
    List<String> without = options.without();
    return IDENTIFIER.matcher(format.nameOf(column)).matches()
        || !(without.contains(format.nameOf(column)) || without.contains("" + (column + 1)));
  }

  /**
   * Returns the columns lazily, the most certain first.
   *
   * @param hasTestRows whether given test rows decide on a date, instead of the targets
   */
  public Stream<Key> keys(boolean hasTestRows) {
    Stream<Key> dates =
        samples.encoders().stream()
            .filter(each -> each.time() != null && !BIRTH.matcher(each.name()).matches())
            .map(each -> new Key(named(each.column()), null, samples.times(each)))
            .filter(
                key -> Arrays.stream(key.times).distinct().skip(MIN_PERSONS).findAny().isPresent())
            .filter(key -> hasTestRows || givesTargetAway(key.times));
    return Stream.of(identifiers(true), dates, identifiers(false))
        .reduce(Stream.of(), Stream::concat);
  }

  /** Returns whether most of the {@code test} rows have a new group, or a later time. */
  public boolean areNew(Key key, SampleFile testFile) {
    TableSamples test = (TableSamples) testFile;
    String column = key.column.name();
    if (key.times != null) {
      int feature =
          samples.encoders().stream()
              .map(ColumnEncoder::column)
              .toList()
              .indexOf(samples.indexOf(column));
      return areLater(
          Arrays.stream(test.times(test.encoders().get(feature))), Arrays.stream(key.times));
    }
    return !test.hasColumn(column)
        || areOthers(
            Arrays.stream(test.codes(test.indexOf(column))),
            Arrays.stream(samples.codes(samples.indexOf(column))));
  }

  private static boolean areLater(DoubleStream test, DoubleStream training) {
    double last = training.max().orElseThrow();
    return test.map(time -> time > last ? 1 : -1).sum() > 0;
  }

  private static boolean areOthers(LongStream test, LongStream training) {
    long[] known = training.sorted().toArray();
    return test.map(code -> Arrays.binarySearch(known, code) < 0 ? 1 : -1).sum() > 0;
  }

  private Stream<Key> identifiers(boolean byName) {
    return IntStream.range(0, format.columns())
        .filter(column -> column != samples.targetColumn() && !format.isElement(column))
        .filter(column -> mayRelate(format, samples.table().options(), column))
        .filter(column -> IDENTIFIER.matcher(format.nameOf(column)).matches() == byName)
        .filter(column -> mayIdentify(column, byName))
        .limit(MAX_COLUMNS)
        .filter(column -> !isTopic(column))
        .mapToObj(column -> new Key(named(column), groups(column), null))
        .filter(key -> repeat(key.groups) && areMany(key.column.name(), key.groups))
        .filter(key -> byName || sharesTargets(key.groups));
  }

  /** The subjects of a study are numbers or codes, unlike those of a school or a letter. */
  private boolean isTopic(int column) {
    String name = format.nameOf(column);
    return name.equalsIgnoreCase("subject")
        && 2 * samples.cells(name).stream().filter(CODE.asMatchPredicate()).count()
            < samples.size();
  }

  /** Returns whether the options name a key's column as a feature. */
  public boolean isAskedFor(Key key) {
    TableOptions options = samples.table().options();
    return Stream.of(options.categorical(), options.keep())
        .anyMatch(names ->
            format.columnsOf(names, samples.name()).contains(samples.indexOf(key.column.name())));
  }

  private boolean sharesTargets(int[] groups) {
    return areAlike(shuffled(), groups, differences(shuffled, new int[groups.length]), GROUP_RATIO);
  }

  /** Equal numbers have equal targets wherever a target is a function of them. */
  private boolean mayIdentify(int column, boolean byName) {
    Optional<ColumnEncoder> feature =
        samples.encoders().stream().filter(each -> each.column() == column).findAny();
    return feature
        .map(own ->
            samples.encoders().size() > 1
                && (byName || own.isPooled() || own.features() >= MIN_THINGS))
        .orElse(true);
  }

  private HoldOutColumn named(int column) {
    String name = format.nameOf(column);
    return new HoldOutColumn(
        format.names().contains(name) ? name : "" + (column + 1), HoldOutColumn.Kind.AUTO);
  }

  private int[] groups(int column) {
    return RowCopies.numbered(samples.codes(column));
  }

  /** Returns whether a twentieth of the rows repeat a group. */
  static boolean repeat(int[] groups) {
    return 20L * (groups.length - RowCopies.count(groups)) >= groups.length;
  }

  /**
   * Returns whether a column has the groups of an identifier. They are counted by the inverse
   * Simpson index, to which the rare values of an ordinary category add little.
   */
  static boolean areMany(String name, int[] groups) {
    int min = PERSON.matcher(name).matches() ? MIN_PERSONS : MIN_THINGS;
    int[] sizes = new int[RowCopies.count(groups)];
    Arrays.stream(groups).forEach(group -> sizes[group]++);
    double squares = Arrays.stream(sizes).mapToDouble(size -> (double) size * size).sum();
    return (double) groups.length * groups.length >= min * squares;
  }

  /** Uses only the rows that have a time, which must be the majority. */
  private boolean givesTargetAway(double[] times) {
    // Rows of one time are taken in random order, because the file may be sorted by the target.
    double[] sorted = Arrays.stream(times).sorted().toArray();
    int[] rows = Arrays.stream(shuffled()).filter(row -> Double.isFinite(times[row])).toArray();
    int[] byTime =
        IntStream.range(0, rows.length)
            .mapToLong(i -> (long) Arrays.binarySearch(sorted, times[rows[i]]) << Integer.SIZE | i)
            .sorted()
            .mapToInt(rankAndPlace -> rows[(int) rankAndPlace])
            .toArray();
    Stream<int[]> series =
        samples.encoders().stream()
            .filter(each -> each.categories() != null)
            .limit(MAX_COLUMNS)
            .map(each -> groups(each.column()));
    return 2 * rows.length > times.length
        && Stream.concat(Stream.of(new int[times.length]), series)
            .anyMatch(groups -> areAlike(byTime, groups, differences(rows, groups), TIME_RATIO));
  }

  /** Compares successive rows of {@code groups} in an order with {@code random} pairs. */
  private boolean areAlike(
      int[] order, int[] groups, DoubleSummaryStatistics random, double ratio) {
    DoubleSummaryStatistics near = differences(order, groups);
    double expected = random.getAverage() * near.getCount();
    return near.getCount() >= MIN_PAIRS
        && (samples.schema().target().isNumber() || expected >= MIN_DIFFERENCES)
        && near.getSum() < ratio * expected;
  }

  /** Compares each target with the previous one of its group: squared, or 0 and 1 for classes. */
  private DoubleSummaryStatistics differences(int[] order, int[] groups) {
    double limit = samples.schema().target().isNumber() ? Double.POSITIVE_INFINITY : 1;
    double[] previous = new double[RowCopies.count(groups)];
    Arrays.fill(previous, Double.NaN);
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    for (int row : order) {
      double difference = targets[row] - previous[groups[row]];
      previous[groups[row]] = targets[row];
      if (!Double.isNaN(difference)) {
        all.accept(Math.min(limit, difference * difference));
      }
    }
    return all;
  }

  private int[] shuffled() {
    if (shuffled == null) {
      targets = samples.targets();
      shuffled = IntStream.range(0, targets.length).toArray();
      RandomStream.named(0, "related rows", 0).shuffle(shuffled);
    }
    return shuffled;
  }
}

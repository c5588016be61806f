package dev.starling.data.sample;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Listing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.regression.SimpleRegression;

/**
 * Finds reasons why the scores on a split may mislead: a class that a set lacks, near duplicates, a
 * column that identifies rows, and a column that leaks the target. Stateless.
 */
public final class SplitWarnings {

  private static final int MAX_LISTED = 5;

  /** With fewer training samples, a column may match the target by chance. */
  private static final int MIN_ROWS = 50;

  private static final int MAX_ROWS = 2_000;
  private static final int MAX_COLUMNS = 1_000;
  private static final int MIN_GROUPS = 10;

  /** A column leaks if it leaves at most this share of the errors of a constant prediction. */
  private static final double LEAK_ERROR_SHARE = 0.01;

  private static final String ROLE =
      "(?i)(person|patient|subject(?!.?name)|user|customer|participant)[ _.-]?";

  /** Matches the name of a column that can only identify persons, and is no flag. */
  public static final Pattern PERSON_ID =
      Pattern.compile(ROLE + "(id|no|nr|nbr|number|name)|pat[ _.-]?(id|no|nr)|mrn|ssn");

  /** Matches the name of a column of persons. */
  public static final Pattern PERSON = Pattern.compile(PERSON_ID + "|" + ROLE);

  /** Matches the name of an identifier. */
  public static final Pattern IDENTIFIER =
      Pattern.compile("(?i:(.*[ _.-])?(id|uuid|guid)|id[ _.-].*|" + PERSON + ")|.*[a-z](Id|ID)");

  /**
   * The names that may identify persons, the clearest last. An {@code id} may be that of a visit,
   * and a user may be the clerk who entered the row.
   */
  private static final List<Pattern> RANKED =
      List.of(
          Pattern.compile("(?i)id|[ug]uid"),
          Pattern.compile("(?i)((first|given|last|family|sur|full)[ _.-]?)?name|e-?mail|pseudonym"),
          PERSON,
          Pattern.compile("(?i)(?!user)(" + PERSON + ")"));

  private SplitWarnings() {}

  /** Returns whether a column of this name may identify persons, however few values it has. */
  public static boolean mayNamePersons(String column) {
    return personRank(column) >= 0;
  }

  /** Returns how clearly a column's name means the persons of a table; −1 if not at all. */
  public static int personRank(String column) {
    return IntStream.range(0, RANKED.size())
        .filter(rank -> RANKED.get(rank).matcher(column).matches())
        .max()
        .orElse(-1);
  }

  /** Returns a line for each set that lacks a class. */
  public static List<String> ofClasses(DataSplit data) {
    List<String> names = data.schema().target().classes();
    return Stream.of(
            ofMissingClasses("training", names, classesIn(data.train())),
            ofMissingClasses("validation", names, classesIn(data.validation())),
            ofMissingClasses("test", names, classesIn(data.test())))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns a line if a class has no training rows. */
  public static List<String> ofTrainingClasses(List<String> names, long[] rows) {
    return ofMissingClasses("training", names, label -> rows[label] > 0);
  }

  private static IntPredicate classesIn(DataSet set) {
    BitSet present = new BitSet();
    IntStream.range(0, set.classes() == 0 ? 0 : set.size())
        .forEach(row -> present.set((int) set.target(row)));
    return present::get;
  }

  private static List<String> ofMissingClasses(
      String set, List<String> names, IntPredicate isPresent) {
    List<String> missing =
        IntStream.range(0, names.size()).filter(isPresent.negate()).mapToObj(names::get).toList();
    String effect =
        set.equals("training") ? "the model cannot learn them" : "its scores say nothing of them";
    return missing.isEmpty()
        ? List.of()
        : List.of(
            "warning: the %s set has no samples of class %s, so %s"
                .formatted(set, Listing.quoted(missing, MAX_LISTED), effect));
  }

  /** Returns a line if rows have near duplicates, and {@code set} was drawn from them at random. */
  public static List<String> ofRows(DataSet train, DataSchema schema, String set) {
    return NearDuplicates.clusterRows(train, schema) == 1
        ? List.of()
        : List.of(
            "warning: most rows have near duplicates, so the %s set flatters the model; if they belong to one person or device, keep them together with --holdout-by"
                .formatted(set));
  }

  /** Returns a line for each suspicious column of a table, from a sample of the training set. */
  public static List<String> ofColumns(DataSet train, DataSchema schema) {
    List<FeatureColumn> columns = schema.columns();
    if (train.size() < MIN_ROWS || columns.size() > MAX_COLUMNS) {
      return List.of();
    }
    DataSet rows = train.sample(MAX_ROWS);
    int size = rows.size();
    double[] targets = IntStream.range(0, size).mapToDouble(rows::target).toArray();
    List<String> warnings = new ArrayList<>();
    int first = 0;
    for (FeatureColumn column : columns) {
      // A numeric column's first feature, or the index of a categorical column's category.
      IntToDoubleFunction values = rows.storedValues(first);
      first += column.features();
      if (leaks(values, targets, column.isCategorical(), train.classes())) {
        warnings.add(
            "warning: column '%s' alone predicts the target almost perfectly; if it is derived from the target, exclude it with --without"
                .formatted(column.name()));
      } else if (IDENTIFIER.matcher(column.name()).matches()
          && IntStream.range(0, size).mapToDouble(values).distinct().count() == size) {
        warnings.add(
            "warning: column '%s' seems to identify rows; exclude it with --without"
                .formatted(column.name()));
      }
    }
    return warnings.subList(0, Math.min(MAX_LISTED, warnings.size()));
  }

  private static boolean leaks(
      IntToDoubleFunction values, double[] targets, boolean isCategory, int classes) {
    if (classes == 0) {
      SimpleRegression line = new SimpleRegression();
      IntStream.range(0, targets.length)
          .forEach(i -> line.addData(values.applyAsDouble(i), targets[i]));
      return !isCategory && 1 - line.getRSquare() <= LEAK_ERROR_SHARE;
    }
    int[] totals = new int[classes];
    for (double target : targets) {
      totals[(int) target]++;
    }
    int present = (int) Arrays.stream(totals).filter(count -> count > 0).count();
    int constantErrors = targets.length - Arrays.stream(totals).max().orElseThrow();
    double allowed = LEAK_ERROR_SHARE * constantErrors;
    // A tenth of the rows clears most numbers. It has at most thrice the errors of all rows: a
    // value's majority changes only where those have an error, which adds at most two intervals.
    return constantErrors >= MIN_GROUPS
        && (isCategory || errors(values, targets, 10, false, present) <= 3 * allowed)
        && errors(values, targets, 1, isCategory, present) <= allowed;
  }

  private static int errors(
      IntToDoubleFunction values, double[] targets, int stride, boolean isCategory, int classes) {
    long[] sorted = new long[targets.length / stride];
    for (int i = 0; i < sorted.length; i++) {
      // These bits sort as the floats do, and the class follows them.
      int bits = Float.floatToRawIntBits((float) values.applyAsDouble(i * stride));
      sorted[i] = ((long) (bits ^ (bits >> 31 >>> 1)) << 32) | (long) targets[i * stride];
    }
    Arrays.sort(sorted);
    // Predict each value's majority class. Numbers must form one interval per class, and a category
    // that occurs once proves nothing.
    int errors = 0;
    int intervals = 0;
    for (int from = 0, to = 0, previous = -1; from < sorted.length; from = to) {
      int majority = 0;
      int most = 0;
      for (int run = 0; to < sorted.length && sorted[to] >> 32 == sorted[from] >> 32; to++) {
        run = to > from && sorted[to] == sorted[to - 1] ? run + 1 : 1;
        majority = run > most ? (int) sorted[to] : majority;
        most = Math.max(most, run);
      }
      errors += isCategory && to - from == 1 ? 1 : to - from - most;
      intervals += majority == previous ? 0 : 1;
      previous = majority;
    }
    return errors + (isCategory ? 0 : Math.max(0, intervals - classes));
  }
}

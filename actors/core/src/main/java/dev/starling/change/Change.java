package dev.starling.change;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Every change that alters the result of an unchanged configuration. Code asks for a change by
 * name, through {@link Behaviour#has} or {@code ReadingVersion.has}. The latest versions, the
 * migration of stored runs and experiments, and the values that sites ignore all follow from this
 * table.
 *
 * <p>An entry has a version, one sentence, and its former defaults. To add one:
 *
 * <ol>
 *   <li>Add the entry under the first version that is not released: {@code Since.READING_n} if it
 *       changes how data are read, and otherwise {@code Since.BEHAVIOUR_n}. The latest versions
 *       follow from the entries.
 *   <li>If a fixed value of a key gives the old behaviour, list that value and change the default
 *       in {@code Keys}. Older experiments, stored runs that lack the key, and runs among sites
 *       then get the former default.
 *   <li>Otherwise keep the old code behind a question: {@code in.has(change)} in a {@code Rule},
 *       {@code reading.has(change)} in a reader, and {@code run.behaviour().has(change)} elsewhere.
 *       {@code ArchitectureTest} keeps the version numbers from all other code.
 *   <li>Test a stored run of the last release, and add a line to the changelog.
 * </ol>
 *
 * <p>Runs among sites stay at behaviour version 6, or 8 with {@code tabular}, because the site
 * protocol carries no version.
 */
public enum Change {
  // Reading: these changes follow data.reading.
  PREPROCESSING(Since.READING_2, "Tables are standardized, one-hot encoded and imputed."),
  ARFF(Since.READING_3, "ARFF files are read."),
  CHECKED_QUOTES(Since.READING_3, "Quotes in delimited text are checked."),
  DATES(Since.READING_3, "Dates become numeric features."),
  FITTED_DEFAULTS(Since.READING_3, "The optimizer's defaults follow the training rows."),
  GROUPED_DECIMALS(
      Since.READING_3, "Numbers such as 1.234,5 are evidence of the decimal separator."),
  LIBSVM_WEIGHTS(Since.READING_3, "A LIBSVM label may carry a sample weight."),
  LONG_HEAD(Since.READING_3, "The format is inferred from several lines, however long they are."),
  MORE_CODE_PAGES(Since.READING_3, "Further code pages are detected."),
  NON_SAMPLE_ROWS(Since.READING_3, "Repeated headers, units and totals are dropped."),
  OTHER_MINUS_SIGNS(Since.READING_3, "Typographic minus signs are read."),
  ROBUST_SCALING(Since.READING_3, "Heavy-tailed columns are scaled robustly by default."),
  SPARSE_LIBSVM(Since.READING_3, "LIBSVM data stay sparse."),
  STRATIFIED_SPLIT(
      Since.READING_3,
      "The hold-out is stratified, and categories come from the training set alone."),
  TYPOS_AMONG_FEW_NUMBERS(
      Since.READING_3, "A few words among numbers are refused even if the numbers repeat."),
  UNIQUE_COLUMN_NAMES(Since.READING_3, "Repeated column names are made unique."),
  WORDS_FOR_MISSING(Since.READING_3, "Further words count as missing values."),
  MORE_TIME_FORMS(
      Since.READING_4, "Timestamps may have weekdays, zone names and typographic spaces."),
  OWN_MISSING_MARKS(
      Since.READING_4, "In ARFF and JSON, only the format's own mark is a missing value."),
  TIMESTAMPS_BEFORE_LIBSVM(
      Since.READING_4, "The 07:00 after a date is a time of day, and no LIBSVM feature."),
  FADING_DECAY_FLOOR(
      Since.READING_5, "The floor of AdamW's weight decay fades out on large tables."),
  LENGTH_FOLLOWS_DATA(
      Since.READING_5, "The default length and batch size follow the number of rows."),
  PART_FILES(Since.READING_5, "A folder with _SUCCESS or names such as part-00000 is one table."),
  SHARDED_TABLES(Since.READING_5, "A table may be sharded over the nodes."),
  NAMES_AMONG_VALUES(
      Since.READING_6, "A header is recognized although some of its names occur as values."),
  WEIGHTED_VALIDATION(Since.READING_6, "Validation rows keep their sample weights."),
  BACKSLASHES(Since.READING_6, "Spark's escaped quotes, and Hive's delimiter and null, are read."),
  DEAD_FILES(Since.READING_6, "Files that a table's log shows to be dead are refused."),
  NUMBERED_PARTS(Since.READING_6, "The file part.2 precedes part.10."),
  STORED_TYPES(
      Since.READING_6, "A value means the same in whatever type or unit a file stores it."),
  VECTORS(Since.READING_6, "Parquet's lists of one length, and Spark's vectors, may be features."),
  LARGER_VALIDATION_SAMPLE(Since.READING_6, "A sharded table validates on twice as many rows."),
  SHARDED_HOLD_OUT(
      Since.READING_6,
      "A sharded table may have held-out files, groups, times, weights or a model's schema, and takes its categories and class weights from the training set."),
  COPIES_IN_ONE_SET(Since.READING_7, "If many rows are duplicates, copies share one set."),
  WEIGHTED_TEST(
      Since.READING_7,
      "Test rows, and the held-out table of node-local data, keep their sample weights."),
  DURATIONS_AS_TIME(Since.READING_7, "Parquet's TIME may hold durations, as fastparquet's does."),
  HIVE_QUOTES(Since.READING_7, "In Hive's text, a quote that encloses no cell is a character."),
  DUCKLAKE_DELETES(Since.READING_7, "DuckLake's files are refused beside one of its delete files."),

  // Behaviour: these changes follow run.behaviour, or the recorded behaviour-version.
  BOUNDED_LEAD(Since.BEHAVIOUR_1, "A free-running learner has a staleness bound.", "clock.lead=0"),
  ADAPTIVE_TIMEOUTS(Since.BEHAVIOUR_2, "The timeouts of rounds and exchanges are no longer fixed."),
  BUILT_IN_LENET(Since.BEHAVIOUR_2, "The model lenet is computed without DL4J."),
  CORRECTED_ALGORITHMS(
      Since.BEHAVIOUR_2,
      "Gradient tracking, age-aware mixing and returns after churn are corrected."),
  ANCHORED_BY_DEFAULT(
      Since.BEHAVIOUR_3, "The default algorithm is anchored gossip.", "algorithm.name=gossip"),
  DRIFT_LIMIT(Since.BEHAVIOUR_3, "Anchored gossip limits its drift."),
  NODE_CONTROLLER(
      Since.BEHAVIOUR_3,
      "A controller holds the staleness between machines.",
      "gossip.control=off"),
  SAVED_NORMALIZER(
      Since.BEHAVIOUR_3,
      "A DL4J network's own normalizer scales the data.",
      "run.normalizer=ignore"),
  WIDER_FITTED_DEFAULTS(
      Since.BEHAVIOUR_4,
      "The learning rate and weight decay are also fitted to large tables and stated optimizers."),
  SIMULATED_TCP(Since.BEHAVIOUR_4, "Simulated machines use TCP.", "machines.transport=udp"),
  MACHINE_EXCHANGE(
      Since.BEHAVIOUR_5, "Machines exchange models in pairs.", "gossip.between-machines=push"),
  ANCHOR_WARMUP(
      Since.BEHAVIOUR_6, "Anchored gossip warms up between machines.", "algorithm.warmup=0"),
  BOUNDED_STALENESS(
      Since.BEHAVIOUR_6,
      "The staleness between machines has a default bound.",
      "gossip.max-staleness=0"),
  CAPPED_UNMEASURED_STALENESS(
      Since.BEHAVIOUR_6, "The staleness that is assumed before the first measurement has a cap."),
  CORRECTION_FOLLOWS_LENGTH(
      Since.BEHAVIOUR_6, "The gain of the drift correction follows the run's length."),
  DRIFT_FOLLOWS_STALENESS(Since.BEHAVIOUR_6, "The drift limit grows with the update length."),
  EXPERIMENT_TARGETS(
      Since.BEHAVIOUR_6,
      "Experiments evaluate for run.until and run.patience, and look for a target to the end."),
  FITTED_STAGES(
      Since.BEHAVIOUR_6,
      "Pipeline stages are fitted to the hardware.",
      "run.stage-layers=balanced"),
  FOUR_BIT_REPLIES(Since.BEHAVIOUR_6, "A quantized exchange replies with 4 bits instead of 8."),
  FREQUENT_SECOND_MOMENT(Since.BEHAVIOUR_6, "Machines exchange Adam's second moment more often."),
  GRAPH_LAW(Since.BEHAVIOUR_6, "The predicted staleness, and so the burn-in, follows the graph."),
  QUANTIZED_IDLE_LINKS(Since.BEHAVIOUR_6, "Exchanges stay quantized on an idle link."),
  RELIEVED_LANES(
      Since.BEHAVIOUR_6,
      "Learners that share a lane may be slowed down to keep their models fresh."),
  SHARED_MOVES(
      Since.BEHAVIOUR_6, "An anchor weights a move by the number of learners on its machine."),
  UNHINDERED_STEPS(
      Since.BEHAVIOUR_6,
      "A staleness target above 1 and simulated exchanges no longer hold up the steps."),
  WHOLE_RUN_SPEED(Since.BEHAVIOUR_6, "Every learner estimates its speed over the whole run."),
  VALIDATION_DECIDES(
      Since.BEHAVIOUR_7,
      "Without a stated length, the validation loss may choose the saved model and end the run.",
      "run.keep-best=off",
      "steps.schedule=cosine"),
  STALER_UNTIL_PLATEAU(
      Since.BEHAVIOUR_8,
      "On non-IID data, a run that ends on a plateau has a higher staleness target."),
  WEIGHTED_BY_FREQUENCY(
      Since.BEHAVIOUR_8,
      "Where learners share cores, one with fewer rows may train in fewer of its updates.",
      "steps.weighting=rate"),
  SCREENED_HOLD_OUT(
      Since.BEHAVIOUR_8, "Validation leaves out outliers and copies of training rows."),
  START_MODEL_KEPT(
      Since.BEHAVIOUR_8, "A run saves the model of run.from rather than a clearly worse one."),
  EPOCH_OF_ALL_NODES(
      Since.BEHAVIOUR_8, "With node-local data, the plateau's epoch counts the rows of all nodes."),
  KNOTS_IN_TAILS(Since.BEHAVIOUR_8, "The model tabular splits the wide bins of a number."),
  REGULARIZATION_FOLLOWS_NOISE(
      Since.BEHAVIOUR_8, "The model tabular has less dropout and decay in a clean regression."),
  PLATEAU_NEEDS_FLAT_TREND(
      Since.BEHAVIOUR_8, "A plateau also needs a flat trend of the validation loss."),
  ANNEALED_OVER_LUCKY(
      Since.BEHAVIOUR_8, "The annealed model is saved rather than one with a lucky validation."),
  QUANTIZED_BY_TENSOR(
      Since.BEHAVIOUR_8,
      "A DL4J network is quantized tensor by tensor, and its running statistics not at all."),
  ;

  private final Since since;
  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<String> formerDefaults;

  /** Takes each former default as {@code key=value}. */
  Change(Since since, String description, String... formerDefaults) {
    this.since = since;
    this.description = description;
    this.formerDefaults = List.of(formerDefaults);
  }

  Since since() {
    return since;
  }

  public String description() {
    return description;
  }

  /** Returns the values, by configuration key, that give the behaviour before this change. */
  public Map<String, String> formerDefaults() {
    return formerDefaults.stream()
        .map(each -> each.split("=", 2))
        .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));
  }

  /** Returns whether {@code data.reading} selects this change, rather than the behaviour. */
  public boolean isOfReading() {
    return since.reading > 0;
  }

  /** Returns whether a value of {@code data.reading} has this change. */
  public boolean isInReading(int reading) {
    if (!isOfReading()) {
      throw new IllegalArgumentException(this + " follows the behaviour, not the reading version");
    }
    return reading >= since.reading;
  }

  /** Returns all changes, the oldest first. */
  public static List<Change> inOrder() {
    return Arrays.stream(values()).sorted(Comparator.comparing(Change::since)).toList();
  }
}

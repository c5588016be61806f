package dev.starling.metrics;

import dev.starling.learning.message.Counter;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.Lateness;
import dev.starling.measure.RunProgress;
import dev.starling.measure.Spread;
import dev.starling.measure.StalenessSummary;
import dev.starling.summary.LatenessMillis;
import java.util.Optional;
import java.util.function.Function;

/**
 * The columns of {@code metrics.csv}, in file order. A constant is the whole declaration of a
 * column: the rows of both hosts, the CSV writer and reader, and the column dictionary all follow
 * this list.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions hold no state.
public enum MetricsColumn {
  SECONDS("seconds", "s", "run time of the sample", Kind.REAL, always(RunProgress::elapsedSeconds)),
  UPDATES_MEAN(
      "updatesMean",
      "updates",
      "updates per learner, mean over learners",
      Kind.REAL,
      always(RunProgress::updatesMean)),
  UPDATES_MIN(
      "updatesMin",
      "updates",
      "updates of the slowest learner",
      Kind.WHOLE,
      always(RunProgress::updatesMin)),
  UPDATES_MAX(
      "updatesMax",
      "updates",
      "updates of the fastest learner",
      Kind.WHOLE,
      always(RunProgress::updatesMax)),
  UPDATE_RATE(
      "updateRate",
      "updates/s",
      "updates per second of one learner since the last row, mean",
      Kind.INTERVAL,
      always(RunProgress::updateRate)),
  LATE_MS_P99(
      "lateMsP99",
      "ms",
      "how late updates end on a paced clock, 99th percentile",
      Kind.REAL,
      sample ->
          sample.isPaced()
              ? p99Millis(sample.progress().updateLateness(), sample.progress())
              : null),
  SLOWEST_LEARNER(
      "slowestLearner",
      "learner",
      "the learner with the fewest updates",
      Kind.WHOLE,
      always(now -> now.slowest().isKnown() ? now.slowest().learner() : null)),
  ACCURACY_MIN(
      "accuracyMin",
      "share",
      "validation accuracy of the worst learner",
      Kind.REAL,
      always(RunProgress::accuracyMin)),
  ACCURACY_MEDIAN(
      "accuracyMedian",
      "share",
      "validation accuracy, median over learners",
      Kind.REAL,
      always(RunProgress::accuracyMedian)),
  ACCURACY_MAX(
      "accuracyMax",
      "share",
      "validation accuracy of the best learner",
      Kind.REAL,
      always(RunProgress::accuracyMax)),
  LOSS_MIN(
      "lossMin",
      "loss",
      "validation loss of the best learner",
      Kind.REAL,
      always(RunProgress::lossMin)),
  LOSS_MEDIAN(
      "lossMedian",
      "loss",
      "validation loss, median over learners",
      Kind.REAL,
      always(RunProgress::lossMedian)),
  LOSS_MAX(
      "lossMax",
      "loss",
      "validation loss of the worst learner",
      Kind.REAL,
      always(RunProgress::lossMax)),
  CONSENSUS_RMS(
      "consensusRms",
      "parameter",
      "root mean square distance of the learners' parameters to the mean model",
      Kind.REAL,
      always(RunProgress::consensusRms)),
  STALENESS_MEAN(
      "stalenessMean",
      "updates",
      "exact staleness, mean over ordered pairs of learners",
      Kind.REAL,
      staleness(now -> now.staleness().latestMean())),
  STALENESS_P99(
      "stalenessP99",
      "updates",
      "exact staleness, 99th percentile over pairs",
      Kind.REAL,
      staleness(now -> now.staleness().latestP99())),
  STALENESS_MAX(
      "stalenessMax",
      "updates",
      "exact staleness, largest over pairs",
      Kind.REAL,
      latestInstant(StalenessSummary::latestMax)),
  STALENESS_LOCAL(
      "stalenessLocal",
      "updates",
      "mean of the learners' own samples since the last row",
      Kind.INTERVAL,
      staleness(RunProgress::stalenessLocal)),
  STALENESS_LAW(
      "stalenessLaw",
      "updates",
      "prediction for the achieved rates; r H(n-1) / lambda on the complete graph",
      Kind.INTERVAL,
      staleness(RunProgress::stalenessLaw)),
  STALENESS_RECENT(
      "stalenessRecent",
      "updates",
      "exact staleness, mean over pairs and over the grid since the last row",
      Kind.INTERVAL,
      staleness(RunProgress::stalenessRecent)),
  PAIRS_NEVER_HEARD(
      "pairsNeverHeard",
      "pairs",
      "pairs whose holder has never heard of the origin; they count with all of its" + " updates",
      Kind.WHOLE,
      latestInstant(StalenessSummary::neverHeard)),
  INFORMATION_AGE(
      "informationAgeMs",
      "ms",
      "age of the newest update that a holder knows, mean over pairs that have heard",
      Kind.REAL,
      staleness(now -> now.staleness().age().latestMean() / 1e6)),
  STALEST_LEARNER(
      "stalestLearner",
      "learner",
      "the learner that is stalest as a holder, since the burn-in",
      Kind.WHOLE,
      staleness(
          now -> Double.isFinite(now.stalest().staleness()) ? now.stalest().learner() : null)),
  STALEST_MEAN(
      "stalestMean",
      "updates",
      "mean exact staleness of that learner since the burn-in",
      Kind.REAL,
      staleness(now -> now.stalest().staleness())),
  GOSSIP_RATE(
      "gossipRate",
      "pushes/s",
      "achieved gossip rate: fully mixed pushes per second and learner",
      Kind.INTERVAL,
      gossip(RunProgress::gossipRate)),
  GOSSIP_REQUIRED(
      "gossipRequired",
      "pushes/s",
      "gossip rate that the staleness target requires",
      Kind.INTERVAL,
      gossip(RunProgress::gossipRateRequired)),
  GOSSIP_BYTES(
      "gossipBytes",
      "bytes",
      "bytes moved by pushes since the start",
      Kind.WHOLE,
      gossipTotal(LaneCounter.BYTES_SENT)),
  PUSHES_SENT(
      "pushesSent",
      "pushes",
      "pushes sent completely since the start",
      Kind.WHOLE,
      gossipTotal(LearnerCounter.PUSHES_SENT)),
  PUSHES_MIXED(
      "pushesMixed",
      "pushes",
      "pushes mixed completely since the start",
      Kind.WHOLE,
      gossipTotal(LearnerCounter.PUSHES_MIXED)),
  PUSHES_PARTIAL(
      "pushesPartial",
      "pushes",
      "pushes that lack frames, since the start",
      Kind.WHOLE,
      gossipTotal(LearnerCounter.PUSHES_PARTIAL)),
  PUSHES_LOST(
      "pushesLost",
      "pushes",
      "pushes sent but not received, those in flight included, since the start",
      Kind.WHOLE,
      gossip(now -> now.totals().pushesLost())),
  PUSHES_BUSY(
      "pushesBusy",
      "ticks",
      "gossip ticks skipped while the last push was being sent, since the start",
      Kind.WHOLE,
      gossipTotal(LearnerCounter.PUSHES_BUSY)),
  FRAMES_DROPPED(
      "framesDropped",
      "frames",
      "frames dropped since the start",
      Kind.WHOLE,
      gossip(now -> now.totals().droppedFrames())),
  TICK_LATE_MS_P99(
      "gossipLateMsP99",
      "ms",
      "how late gossip ticks run, 99th percentile",
      Kind.REAL,
      gossip(now -> p99Millis(now.tickLateness(), now))),
  CLAMPED_SHARE(
      "clampedShare",
      "share",
      "share of the learners under back-pressure",
      Kind.REAL,
      gossip(now -> now.achieved().clampedShare())),
  CARRIED_RATE(
      "carriedRate",
      "pushes/s",
      "gossip rate under back-pressure, mean over learners",
      Kind.REAL,
      gossip(now -> now.achieved().rate())),
  PREDICTED_STALENESS(
      "predictedStaleness",
      "updates",
      "staleness that the learners predict for that rate",
      Kind.REAL,
      gossip(now -> now.achieved().predictedStaleness())),
  LANE_BUSY_MIN(
      "laneBusyMin",
      "share",
      "share of its time that the idlest lane of any node has worked so far",
      Kind.REAL,
      laneBusy(Spread::min)),
  LANE_BUSY_MEDIAN(
      "laneBusyMedian",
      "share",
      "share of its time that a lane has worked so far, median over the lanes of" + " all nodes",
      Kind.REAL,
      laneBusy(Spread::median)),
  LANE_BUSY_MAX(
      "laneBusyMax",
      "share",
      "share of its time that the busiest lane of any node has worked so far",
      Kind.REAL,
      laneBusy(Spread::max)),
  HEAP_MEGABYTES(
      "heapMegabytes",
      "1e6 bytes",
      "heap in use by the JVM that wrote the row, garbage included",
      Kind.REAL,
      sample -> sample.memory().heapMegabytes()),
  RESIDENT_MEGABYTES(
      "residentMegabytes",
      "1e6 bytes",
      "resident memory of that process, parameters and mapped logs included",
      Kind.REAL,
      sample -> sample.memory().residentMegabytes()),
  STALENESS_STEPS(
      "stalenessSteps",
      "steps",
      "stalenessRecent in SGD steps, which longer updates do not lower",
      Kind.INTERVAL,
      staleness(RunProgress::stalenessSteps)),
  TRAINING_LOSS(
      "trainingLoss",
      "loss",
      "mean loss of all mini-batches since the previous row; empty under DP-SGD and with stages",
      // Unlike a rate, this mean also belongs in the last row, or the curve would end early.
      Kind.REAL,
      always(RunProgress::trainingLoss));

  /** The type of a column's cells. */
  enum Kind {
    /** A count or an id. */
    WHOLE,
    /** A real number. */
    REAL,
    /** A real number measured over the time since the previous row. */
    INTERVAL
  }

  private final String title;
  private final String unit;
  private final String meaning;
  private final Kind kind;
  private final Function<MetricsSample, Number> value;

  MetricsColumn(
      String title, String unit, String meaning, Kind kind, Function<MetricsSample, Number> value) {
    this.title = title;
    this.unit = unit;
    this.meaning = meaning;
    this.kind = kind;
    this.value = value;
  }

  /** Returns the column's name in the header line. */
  public String title() {
    return title;
  }

  String unit() {
    return unit;
  }

  /** Returns a short description, which contains no quotation mark. */
  String meaning() {
    return meaning;
  }

  Kind kind() {
    return kind;
  }

  /** Returns this column's value; null or not finite for an empty cell. */
  Number of(MetricsSample sample) {
    return value.apply(sample);
  }

  /** Parses a non-empty cell. */
  Number parse(String text) {
    try {
      return kind == Kind.WHOLE ? (Number) Long.valueOf(text) : (Number) Double.valueOf(text);
    } catch (NumberFormatException e) {
      String expected = kind == Kind.WHOLE ? "a whole number" : "a number";
      throw new IllegalArgumentException(title + " is \"" + text + "\", must be " + expected, e);
    }
  }

  private static Function<MetricsSample, Number> always(Function<RunProgress, Number> value) {
    return sample -> value.apply(sample.progress());
  }

  /** Leaves the cell empty for a single learner. */
  private static Function<MetricsSample, Number> staleness(Function<RunProgress, Number> value) {
    return sample -> sample.hasPeers() ? value.apply(sample.progress()) : null;
  }

  /** Leaves the cell empty until staleness has been measured at one instant. */
  private static Function<MetricsSample, Number> latestInstant(
      Function<StalenessSummary, Number> value) {
    return staleness(
        now -> Double.isNaN(now.staleness().latestMean()) ? null : value.apply(now.staleness()));
  }

  /** Leaves the cell empty in a run without gossip. */
  private static Function<MetricsSample, Number> gossip(Function<RunProgress, Number> value) {
    return sample -> sample.gossips() ? value.apply(sample.progress()) : null;
  }

  private static Function<MetricsSample, Number> gossipTotal(Counter counter) {
    return gossip(now -> now.totals().get(counter));
  }

  private static Function<MetricsSample, Number> laneBusy(Function<Spread, Number> value) {
    return always(now -> Optional.ofNullable(Spread.of(now.laneBusy())).map(value).orElse(null));
  }

  /** Returns null without lanes, as in the simulator, where nothing can be late. */
  private static Double p99Millis(Lateness lateness, RunProgress now) {
    return now.lanes() == 0 ? null : LatenessMillis.of(lateness).p99();
  }
}

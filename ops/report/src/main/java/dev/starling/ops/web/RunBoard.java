package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.LastLearners;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.text.ProblemText;
import dev.starling.ops.text.QualityText;
import dev.starling.ops.text.SummaryText;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.RunSummary;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The state of a run as the live page shows it. Updates are only stored, and serialized on demand,
 * so that an unwatched run has almost no overhead. Thread-safe.
 */
public final class RunBoard {
  /** Older events appear only in the terminal and the summary. */
  static final int MAX_EVENTS = 50;

  private static final String STOP = "Stop and keep the results";

  private final Curves curves = new Curves();
  private final Deque<Event> events = new ArrayDeque<>();
  private final List<WatchedFile> files = new ArrayList<>();
  private RunFacts facts;
  private String phase = "starting";
  private boolean isTraining;
  private String stopText = "";
  private double shareDone = Double.NaN;
  private RunProgress progress;
  private LastLearners last;
  private ClusterStatus cluster;
  private boolean isClusterSilent;
  private Instant certificateExpiry;
  private String notice = "";
  private String results = "";
  private long changes;

  /** The most updates seen, because the count of a lost learner may vanish from the reports. */
  private double updatesTotal;

  private record Event(double seconds, String text) {}

  /**
   * @param facts the run's description as known before the start
   */
  public RunBoard(RunFacts facts) {
    this.facts = facts;
  }

  /** Replaces the run's description. */
  public synchronized void know(RunFacts next) {
    facts = next;
    changes++;
  }

  /**
   * Sets the current phase.
   *
   * @param next the phase, such as "training"
   * @param stoppable whether learners are training, and so can be stopped with a result
   */
  public synchronized void enter(String next, boolean stoppable) {
    enter(next, stoppable ? STOP : "");
    isTraining = stoppable;
  }

  /**
   * Sets a phase in which no learner trains.
   *
   * @param next the phase, such as "comparing"
   * @param stop the label of the button that cancels the phase; empty if it cannot be cancelled
   */
  synchronized void enter(String next, String stop) {
    phase = next;
    stopText = stop;
    isTraining = false;
    shareDone = Double.NaN;
    changes++;
  }

  /** Sets the completed fraction of a phase whose progress the rows do not show. */
  synchronized void advance(double share) {
    shareDone = share;
    changes++;
  }

  /** Removes the stop button from the current phase. */
  synchronized void forbidStop() {
    stopText = "";
  }

  /** Returns whether the current phase can be stopped with a result. */
  public synchronized boolean canStop() {
    return !stopText.isEmpty();
  }

  public synchronized void add(MetricsRow row) {
    curves.add(row);
    double updates =
        progress == null ? row.updatesMean() * facts.learners() : progress.updatesTotal();
    updatesTotal = updates > updatesTotal ? updates : updatesTotal;
    changes++;
  }

  synchronized void add(RunProgress next) {
    progress = next;
    last =
        new LastLearners(next.worst(), next.slowest(), next.stalest(), next.staleness().byHolder());
  }

  /** Sets the current stragglers of a virtual-time run. */
  synchronized void add(LastLearners next) {
    last = next;
  }

  synchronized void add(double atSeconds, String text) {
    boolean isDated = Double.isFinite(atSeconds) || curves.newest() == null;
    events.addFirst(new Event(isDated ? atSeconds : curves.newest().seconds(), text));
    if (events.size() > MAX_EVENTS) {
      events.removeLast();
    }
    changes++;
  }

  public synchronized void add(ClusterStatus status) {
    cluster = status;
    isClusterSilent = false;
    changes++;
  }

  /**
   * Marks the cluster's status as outdated: the page still shows it, but Prometheus no longer gets
   * it.
   */
  synchronized void onSilence() {
    isClusterSilent = true;
  }

  /** Resets the state for a new run on the same cluster. */
  public synchronized void clear() {
    curves.clear();
    events.clear();
    progress = null;
    updatesTotal = 0;
    last = null;
    changes++;
  }

  /** Loads a finished run's summary and downloadable files from its directory. */
  public synchronized void finish(RunDirectory directory) {
    files.clear();
    files.addAll(WatchedFile.in(directory));
    RunSummary summary = directory.readSummary();
    notice = QualityText.overfitted(summary).orElse("");
    results = ProblemText.of(summary) + SummaryText.of(summary, Optional.empty(), false);
    changes++;
  }

  synchronized List<WatchedFile> files() {
    return List.copyOf(files);
  }

  /** Returns a modification count, so that unchanged state is not serialized again. */
  synchronized long changes() {
    return changes;
  }

  synchronized RunReading reading() {
    return new RunReading(
        facts,
        isTraining,
        Optional.ofNullable(curves.newest()),
        updatesTotal,
        Optional.ofNullable(progress),
        Optional.ofNullable(isClusterSilent ? null : cluster),
        Optional.ofNullable(certificateExpiry));
  }

  synchronized void setCertificateExpiry(Instant expiry) {
    certificateExpiry = expiry;
  }

  /** Returns each learner's class counts as JSON, which is large but constant. */
  synchronized String split() {
    return facts.split();
  }

  /** Returns all state except the partitioning, as one line of JSON. */
  synchronized String json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    facts.writeTo(json);
    json.put("phase", phase).put("stop", stopText).put("notice", notice).put("results", results);
    json.put("isTraining", isTraining);
    curves.writeTo(json.putObject("curves"));
    if (curves.newest() != null) {
      Anneal anneal = progress == null ? Anneal.NONE : progress.anneal();
      double byRows = isTraining ? facts.shareDone(curves.newest(), anneal) : 0;
      json.put("done", Double.isNaN(shareDone) ? byRows : shareDone);
    }
    if (progress != null) {
      json.put("diverged", progress.quarantined()).put("there", progress.learners());
    }
    if (last != null) {
      Laggards.write(json, facts, last);
    }
    if (cluster != null) {
      NodesJson.write(json.putArray("nodes"), cluster);
    }
    ArrayNode eventsJson = json.putArray("events");
    for (Event event : events) {
      eventsJson.addObject().put("seconds", event.seconds()).put("text", event.text());
    }
    ArrayNode offered = json.putArray("files");
    files.forEach(file -> offered.addObject().put("name", file.name()).put("what", file.what()));
    return json.toString();
  }
}

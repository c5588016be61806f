package dev.starling.ops.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunProgress;
import dev.starling.measure.LastLearners;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.text.ProblemText;
import dev.starling.ops.text.SummaryText;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.RunSummary;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * What is known of a run, for those who watch it. It takes everything up at once and writes nothing
 * until it is asked, so that a run that nobody watches pays nothing. Used by any thread.
 */
public final class RunBoard {
  /** Older events are only in the terminal and the summary. */
  static final int MAX_EVENTS = 50;

  private static final String STOP = "Stop and keep the results";

  private final Curves curves = new Curves();
  private final Deque<Event> events = new ArrayDeque<>();
  private final List<WatchedFile> files = new ArrayList<>();
  private RunFacts facts;
  private String phase = "getting ready";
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

  private record Event(double seconds, String text) {}

  /**
   * @param facts what is known before it starts
   */
  public RunBoard(RunFacts facts) {
    this.facts = facts;
  }

  /** More is known of the run than before. */
  public synchronized void know(RunFacts next) {
    facts = next;
    changes++;
  }

  /**
   * What goes on from now on.
   *
   * @param next such as "training"
   * @param stoppable whether learners train, who can be stopped with a result
   */
  public synchronized void enter(String next, boolean stoppable) {
    enter(next, stoppable ? STOP : "");
    isTraining = stoppable;
  }

  /**
   * What goes on from now on while nobody trains.
   *
   * @param next such as "comparing"
   * @param stop what it is called to end it early; empty where that cannot be done
   */
  synchronized void enter(String next, String stop) {
    phase = next;
    stopText = stop;
    isTraining = false;
    shareDone = Double.NaN;
    changes++;
  }

  /** So much is done of what goes on, where the rows do not tell it. */
  synchronized void advance(double share) {
    shareDone = share;
    changes++;
  }

  /** Whether what goes on can be ended now, with a result. */
  public synchronized boolean canStop() {
    return !stopText.isEmpty();
  }

  public synchronized void add(MetricsRow row) {
    curves.add(row);
    changes++;
  }

  synchronized void add(RunProgress next) {
    progress = next;
    last =
        new LastLearners(
            next.worst(), next.slowest(), next.stalest(), next.staleness().exact().byHolder());
  }

  /** Who is behind the others now, in virtual time. */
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

  /** How the nodes stand. */
  public synchronized void add(ClusterStatus status) {
    cluster = status;
    isClusterSilent = false;
    changes++;
  }

  /** Nobody tells how the nodes stand now: people still see how they stood last, alarms do not. */
  synchronized void onSilence() {
    isClusterSilent = true;
  }

  /** Another run begins on the same cluster. */
  public synchronized void clear() {
    curves.clear();
    events.clear();
    progress = null;
    last = null;
    changes++;
  }

  /** The run is over, and this directory has what came of it. */
  public synchronized void finish(RunDirectory directory) {
    files.clear();
    files.addAll(WatchedFile.in(directory));
    RunSummary summary = directory.readSummary();
    notice = SummaryText.overfitted(summary).orElse("");
    results = ProblemText.of(summary) + SummaryText.of(summary, Optional.empty(), false);
    changes++;
  }

  synchronized List<WatchedFile> files() {
    return List.copyOf(files);
  }

  /** Counts what was told, so that nothing is written twice. */
  synchronized long changes() {
    return changes;
  }

  synchronized RunReading reading() {
    return new RunReading(
        facts,
        isTraining,
        Optional.ofNullable(curves.newest()),
        Optional.ofNullable(progress),
        Optional.ofNullable(isClusterSilent ? null : cluster),
        Optional.ofNullable(certificateExpiry));
  }

  synchronized void setCertificateExpiry(Instant expiry) {
    certificateExpiry = expiry;
  }

  /** The classes of each learner's data, which do not change; large. */
  synchronized String split() {
    return facts.split();
  }

  /** All but the split, in one line. */
  synchronized String json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    facts.writeTo(json);
    json.put("phase", phase).put("stop", stopText).put("notice", notice).put("results", results);
    curves.writeTo(json.putObject("curves"));
    if (curves.newest() != null) {
      double byRows = isTraining ? facts.shareDone(curves.newest()) : 0;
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
    ArrayNode told = json.putArray("events");
    for (Event event : events) {
      told.addObject().put("seconds", event.seconds()).put("text", event.text());
    }
    ArrayNode offered = json.putArray("files");
    files.forEach(file -> offered.addObject().put("name", file.name()).put("what", file.what()));
    return json.toString();
  }
}

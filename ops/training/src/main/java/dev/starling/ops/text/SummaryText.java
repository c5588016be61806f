package dev.starling.ops.text;

import static dev.starling.ops.text.SummaryLines.figure;
import static dev.starling.ops.text.SummaryLines.late;

import dev.starling.ops.text.SummaryLines.Line;
import dev.starling.summary.CheckpointSummary;
import dev.starling.summary.ChurnSummary;
import dev.starling.summary.ConsensusSummary;
import dev.starling.summary.DivergenceSummary;
import dev.starling.summary.FitSummary;
import dev.starling.summary.LaneShares;
import dev.starling.summary.MemorySummary;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.ResumeSummary;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import dev.starling.summary.StagesSummary;
import dev.starling.summary.UpdateSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a run summary as a small table: model quality first, then run statistics. {@link
 * ProblemText} formats the diagnosed problems. Not thread-safe.
 */
public final class SummaryText {
  /** After fewer epochs, a model has hardly seen a row twice, and rarely has converged. */
  private static final int MIN_EPOCHS = 2;

  private final SummaryLines lines = new SummaryLines();

  private SummaryText() {}

  /**
   * Renders the summary as newline-terminated lines.
   *
   * @param model the median learner's model file; empty if there is none
   * @param isWhole whether to include the expert details
   */
  public static String of(RunSummary summary, Optional<Path> model, boolean isWhole) {
    SummaryLines lines = new SummaryLines();
    QualityText.add(summary, model, lines);
    if (summary.classes() != null) {
      ScoreText.addClasses(summary.classes(), lines);
    }
    ScoreText.addMetrics(summary.metrics(), lines);
    if (summary.sites() != null) {
      new ClientTable(summary.sites(), summary.bounds()).addTo(lines);
    }
    if (summary.privacy() != null) {
      PrivacyText.add(summary.privacy(), lines);
    }
    lines.addAll(lifecycle(summary));
    lines.addAll(staleness(summary));
    lines.addAll(membershipEvents(summary));
    return lines.text(isWhole);
  }

  /** Returns the model quality lines, without per-class metrics. */
  public static List<Line> quality(RunSummary summary) {
    SummaryLines lines = new SummaryLines();
    QualityText.add(summary, Optional.empty(), lines);
    return lines.all();
  }

  /** Returns a one-line overfitting warning; empty unless the model clearly overfits. */
  public static Optional<String> overfitted(RunSummary summary) {
    return Optional.ofNullable(summary.fit())
        .filter(FitSummary::isOverfitted)
        .map(fit -> fit.describeGap() + ": try " + overfittingRemedy(summary));
  }

  /** Returns what helps against overfitting. */
  public static String overfittingRemedy(RunSummary summary) {
    boolean isBest = summary.validation() != null && summary.validation().bestUpdates() != null;
    boolean hasStoppedEarly = isBest || "patience".equals(summary.run().exit());
    return (hasStoppedEarly ? "" : "early stopping with --patience, ")
        + "more data, a higher steps.weight-decay or a smaller --model";
  }

  /** Returns the lines on staleness and its settling times; empty if unknown. */
  public static List<Line> staleness(RunSummary summary) {
    SummaryLines lines = new SummaryLines();
    StalenessText.add(summary, lines);
    if (summary.anchor() != null) {
      lines.detail(
          "anchor",
          "trails the pushed model by %s updates; %s steps pending",
          NumberFormats.fixed(summary.anchor().lagUpdates(), 1),
          NumberFormats.fixed(summary.anchor().pendingSteps(), 2));
    }
    return lines.all();
  }

  /** Returns the lines on departures, arrivals and outages; empty if there were none. */
  public static List<Line> membershipEvents(RunSummary summary) {
    SummaryLines lines = new SummaryLines();
    MembershipText.add(summary, lines);
    return lines.all();
  }

  /** Returns the run statistics other than {@link #staleness} and {@link #membershipEvents}. */
  public static List<Line> lifecycle(RunSummary summary) {
    SummaryText table = new SummaryText();
    table.run(summary);
    if (summary.consensus() != null) {
      table.consensus(summary.consensus());
    }
    if (summary.updates() != null) {
      table.updates(summary);
    }
    if (summary.stages() != null) {
      table.stages(summary.stages());
    }
    if (summary.gossip() != null) {
      GossipText.add(summary.gossip(), summary.updates(), table.lines);
    }
    if (summary.transport() != null) {
      TransportText.add(summary.transport(), table.lines);
    }
    if (summary.lanes() != null) {
      table.lanes(summary.lanes());
    }
    if (summary.divergence() != null) {
      table.divergence(summary.divergence(), summary.run().learners());
    }
    if (summary.memory() != null) {
      table.memory(summary.memory());
    }
    if (summary.churn() != null) {
      table.churn(summary.churn());
    }
    if (summary.checkpoints() != null) {
      table.checkpoints(summary.checkpoints());
    }
    if (summary.resumed() != null) {
      table.resumed(summary.resumed());
    }
    return table.lines.all();
  }

  private void run(RunSummary summary) {
    RunIdentity run = summary.run();
    add(
        "run",
        "%s: %s%s",
        run.id(),
        Stream.of(NumberFormats.learners(run.learners()), run.dataName(), run.model(), run.split())
            .filter(Objects::nonNull)
            .collect(Collectors.joining(", ")),
        algorithm(run));
    add(
        "",
        "trained for %s s %s, stop reason: %s",
        NumberFormats.fixed(run.seconds(), 1),
        "virtual".equals(run.host()) ? "of simulated time" : "on " + MembershipText.nodes(summary),
        hasEndedOnPlateau(summary) ? "validation loss plateau" : run.exit());
    if (hasLevelledOff(summary)) {
      add(
          "",
          "the validation loss levelled off, so the learning rate was annealed from update %s to %s",
          NumberFormats.count(summary.validation().annealFrom()),
          NumberFormats.count(summary.validation().annealUntil()));
    }
  }

  /** The stored reason is {@code updates} both at the anneal's end and at an earlier limit. */
  private static boolean hasEndedOnPlateau(RunSummary summary) {
    RunIdentity run = summary.run();
    long meanUpdates =
        summary.updates() == null
            ? run.updatesPerLearner()
            : summary.updates().total() / run.learners();
    return "updates".equals(run.exit())
        && hasLevelledOff(summary)
        && meanUpdates >= summary.validation().annealUntil();
  }

  private static boolean hasLevelledOff(RunSummary summary) {
    return summary.validation() != null && summary.validation().annealFrom() != null;
  }

  /** Names the algorithm and the topology, unless they are push gossip and the complete graph. */
  private static String algorithm(RunIdentity run) {
    boolean isUsual =
        run.algorithm() == null || List.of("anchored-gossip", "gossip").contains(run.algorithm());
    boolean isComplete = run.topology() == null || run.topology().equals("complete");
    return (isUsual ? "" : ", " + run.algorithm()) + (isComplete ? "" : " on " + run.topology());
  }

  private void consensus(ConsensusSummary consensus) {
    lines.detail("consensus", "rms %s from the mean model", figure(consensus.rms()));
  }

  private void updates(RunSummary summary) {
    UpdateSummary updates = summary.updates();
    add(
        "updates",
        "%s by the slowest learner, %s in total, %s/s per learner%s",
        NumberFormats.count(summary.run().updatesPerLearner()),
        NumberFormats.count(updates.total()),
        figure(updates.rate()),
        updates.configuredRate() == null
            ? ""
            : " (configured " + figure(updates.configuredRate()) + ")");
    if (updates.epochs() != null) {
      add("epochs", "%s passes over the training set", NumberFormats.compact(updates.epochs()));
      if (updates.epochs() < MIN_EPOCHS
          && !hasLevelledOff(summary)
          && List.of("updates", "seconds").contains(summary.run().exit())) {
        add("", "the run was probably too short: try --epochs 20");
      }
    }
    if (updates.lateMs() != null) {
      lines.detail("", "%s", late(updates.lateMs()));
    }
    if (updates.slowest() != null) {
      lines.last(
          "slowest",
          updates.slowest(),
          summary.clientNames(),
          "%s updates while the median learner made %s"
              .formatted(
                  NumberFormats.count(updates.slowest().updates()),
                  NumberFormats.fixed(updates.slowest().medianUpdates(), 0)));
    }
  }

  private void stages(StagesSummary stages) {
    add(
        "stages",
        "%d, in %d %s of the model; gradient delay per stage: %s updates (%s with a full pipeline)",
        stages.delay().size(),
        stages.copies(),
        stages.copies() == 1 ? "replica" : "replicas",
        stages.delay().stream()
            .map(delay -> NumberFormats.fixed(delay, 2))
            .collect(Collectors.joining(", ")),
        stages.expected().stream().map(String::valueOf).collect(Collectors.joining(", ")));
  }

  private void memory(MemorySummary memory) {
    lines.detail(
        "memory",
        "per learner %s%s off-heap, %s of transport logs",
        memory.heapBytesPerLearner() == null
            ? ""
            : NumberFormats.bytes(Math.round(memory.heapBytesPerLearner())) + " of heap, ",
        NumberFormats.bytes(Math.round(memory.offHeapBytesPerLearner())),
        NumberFormats.bytes(Math.round(memory.logBytesPerLearner())));
  }

  private void lanes(LaneShares lanes) {
    lines.detail(
        "lanes",
        "%d: steps %s %%, receiving %s %%, sending %s %%, evaluation %s %%, idle %s %%",
        lanes.count(),
        NumberFormats.percent(lanes.step()),
        NumberFormats.percent(lanes.poll()),
        NumberFormats.percent(lanes.send()),
        NumberFormats.percent(lanes.evaluation()),
        NumberFormats.percent(lanes.idle()));
  }

  private void divergence(DivergenceSummary divergence, int learners) {
    add(
        "diverged",
        "%s of %s at the end, %s in total",
        NumberFormats.learners(divergence.learners()),
        NumberFormats.count(learners),
        divergence.times() == 1 ? "once" : NumberFormats.count(divergence.times()) + " times");
  }

  private void checkpoints(CheckpointSummary checkpoints) {
    add(
        "checkpoints",
        "%s saved, %s skipped (slow disk), %s failed",
        NumberFormats.count(checkpoints.saved()),
        NumberFormats.count(checkpoints.skipped()),
        NumberFormats.count(checkpoints.failed()));
    lines.detail(
        "",
        "%s bytes and %s µs of lane time each",
        checkpoints.bytes() == null ? "–" : NumberFormats.count(Math.round(checkpoints.bytes())),
        NumberFormats.fixed(checkpoints.laneMicros(), 0));
  }

  private void resumed(ResumeSummary resumed) {
    add(
        "resumed",
        "%s, last at %s s: %s from checkpoints, %s from a push; %s updates lost",
        resumed.times() == 1 ? "once" : NumberFormats.count(resumed.times()) + " times",
        NumberFormats.fixed(resumed.atSeconds(), 1),
        NumberFormats.learners(resumed.fromCheckpoint()),
        NumberFormats.count(resumed.fromPush()),
        NumberFormats.count(resumed.updatesLost()));
  }

  private void churn(ChurnSummary churn) {
    add(
        "churn",
        "%s left; rejoined: %s from a checkpoint, %s from a push, %s from scratch; %s updates"
            + " lost",
        NumberFormats.count(churn.departures()),
        NumberFormats.count(churn.fromCheckpoint()),
        NumberFormats.count(churn.fromPush()),
        NumberFormats.count(churn.anew()),
        NumberFormats.count(churn.updatesLost()));
  }

  private void add(String name, String format, Object... values) {
    lines.add(name, format, values);
  }
}

package dev.starling.ops.text;

import static dev.starling.ops.text.FactList.clause;
import static dev.starling.summary.NumberFormats.bytes;
import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.algorithm.Setting;
import dev.starling.measure.Spread;
import dev.starling.summary.CheckpointSummary;
import dev.starling.summary.ChurnSummary;
import dev.starling.summary.ConsensusSummary;
import dev.starling.summary.DivergenceSummary;
import dev.starling.summary.LaggingLearner;
import dev.starling.summary.LaneShares;
import dev.starling.summary.LearnerNames;
import dev.starling.summary.MemorySummary;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.PrivacySummary;
import dev.starling.summary.ResumeSummary;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import dev.starling.summary.StagesSummary;
import dev.starling.summary.UpdateSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words a run summary: model quality first, then run statistics. {@link ProblemText} words the
 * diagnosed problems. Not thread-safe.
 */
public final class SummaryText {
  /** After fewer epochs, a model has hardly seen a row twice, and rarely has converged. */
  private static final int MIN_EPOCHS = 2;

  private final RunSummary summary;
  private final FactList facts;

  private SummaryText(RunSummary summary, FactList facts) {
    this.summary = summary;
    this.facts = facts;
  }

  /**
   * Renders the summary as newline-terminated lines.
   *
   * @param model the median learner's model file; empty if there is none
   * @param isWhole whether to include the expert details
   */
  public static String of(RunSummary summary, Optional<Path> model, boolean isWhole) {
    FactList facts = new FactList();
    QualityText.add(summary, model, facts);
    ScoreText.addClassification(summary.classes(), summary.metrics(), facts);
    if (summary.sites() != null) {
      new ClientTable(summary.sites(), summary.bounds()).addTo(facts);
    }
    addStatistics(summary, facts);
    StalenessText.add(summary, facts);
    MembershipText.add(summary, facts);
    return (isWhole ? facts : facts.withoutDetails()).text();
  }

  /** Appends the run statistics other than the staleness and the membership events. */
  public static void addStatistics(RunSummary summary, FactList facts) {
    new SummaryText(summary, facts).statistics();
  }

  private void statistics() {
    section("privacy", summary.privacy(), this::privacy);
    section("run", summary.run(), this::run);
    section("recipe", summary.recipe(), this::recipe);
    section("consensus", summary.consensus(), this::consensus);
    section("updates", summary.updates(), this::updates);
    section("stages", summary.stages(), this::stages);
    section("gossip", summary.gossip(), gossip -> GossipText.add(gossip, summary.updates(), facts));
    section("links", summary.transport(), transport -> TransportText.add(transport, facts));
    section("lanes", summary.lanes(), this::lanes);
    section("diverged", summary.divergence(), this::divergence);
    section("memory", summary.memory(), this::memory);
    section("churn", summary.churn(), this::churn);
    section("checkpoints", summary.checkpoints(), this::checkpoints);
    section("resumed", summary.resumed(), this::resumed);
  }

  /** Words a section of the summary under its label, unless the section is null. */
  private <S> void section(String label, S section, Consumer<S> wording) {
    if (section != null) {
      facts.topic(label);
      wording.accept(section);
    }
  }

  private void recipe(Map<String, String> values) {
    values.forEach((key, value) -> facts.detail("%s = %s", key, value));
  }

  private void privacy(PrivacySummary privacy) {
    facts.add(
        "ε = %s, δ = %s for the training rows of each learner; scores and baselines have no noise",
        Setting.format(privacy.epsilon()), Setting.format(privacy.delta()));
    facts.add(
        "DP-SGD: %,d steps, batch size %s, noise multiplier %s, clip norm %s, learning rate %s",
        privacy.steps(),
        range(privacy.expectedBatch()),
        range(privacy.noiseMultiplier()),
        Setting.format(privacy.clipNorm()),
        compact(privacy.stepSize()));
    if (!privacy.protects()) {
      facts.add("a simulation draws its noise from the seed, so this model is not private");
    }
  }

  private static String range(Spread spread) {
    String least = compact(spread.min());
    return least.equals(compact(spread.max())) ? least : least + " to " + compact(spread.max());
  }

  private void run(RunIdentity run) {
    String setup =
        Stream.of(NumberFormats.learners(run.learners()), run.dataName(), run.model(), run.split())
            .filter(Objects::nonNull)
            .collect(Collectors.joining(", "));
    facts.add("%s: %s%s", run.id(), setup, algorithm(run));
    facts.add(
        "trained for %s s %s, stop reason: %s",
        fixed(run.seconds(), 1),
        "virtual".equals(run.host()) ? "of simulated time" : "on " + MembershipText.nodes(summary),
        hasEndedOnPlateau() ? "validation loss plateau" : run.exit());
    if (hasLevelledOff()) {
      facts.add(
          "the validation loss levelled off, so the learning rate was annealed from update %,d to %,d",
          summary.validation().annealFrom(), summary.validation().annealUntil());
    }
  }

  /** Returns the mean number of updates per learner, or the least if the total is unknown. */
  public static long meanUpdates(RunSummary summary) {
    RunIdentity run = summary.run();
    return summary.updates() == null
        ? run.updatesPerLearner()
        : summary.updates().total() / run.learners();
  }

  /** The stored reason is {@code updates} both at the anneal's end and at an earlier limit. */
  private boolean hasEndedOnPlateau() {
    return "updates".equals(summary.run().exit())
        && hasLevelledOff()
        && meanUpdates(summary) >= summary.validation().annealUntil();
  }

  private boolean hasLevelledOff() {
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
    facts.detail("rms %s from the mean model", compact(consensus.rms()));
  }

  private void updates(UpdateSummary updates) {
    String configured = clause(" (configured %s)", updates.configuredRate());
    facts.add(
        "%,d by the slowest learner, %,d in total, %s/s per learner%s",
        summary.run().updatesPerLearner(), updates.total(), compact(updates.rate()), configured);
    section("epochs", updates.epochs(), this::epochs);
    if (updates.lateMs() != null) {
      facts.detail("%s", GossipText.late(updates.lateMs()));
    }
    section("slowest", updates.slowest(), this::slowest);
  }

  private void epochs(double epochs) {
    facts.add("%s passes over the training set", compact(epochs));
    if (epochs < MIN_EPOCHS
        && !hasLevelledOff()
        && List.of("updates", "seconds").contains(summary.run().exit())) {
      facts.add("the run was probably too short: try --epochs 20");
    }
  }

  private void slowest(LaggingLearner slowest) {
    String name = LearnerNames.of(slowest.learner(), summary.clientNames());
    facts.detail(
        "learner %s: %,d updates while the median learner made %s, %s",
        name, slowest.updates(), fixed(slowest.medianUpdates(), 0), Symptoms.why(slowest));
  }

  private void stages(StagesSummary stages) {
    facts.add(
        "%d, in %s of the model; gradient delay per stage: %s updates (%s with a full pipeline)",
        stages.delay().size(),
        NumberFormats.counted(stages.copies(), "replica"),
        stages.delay().stream().map(delay -> fixed(delay, 2)).collect(Collectors.joining(", ")),
        stages.expected().stream().map(String::valueOf).collect(Collectors.joining(", ")));
  }

  private void memory(MemorySummary memory) {
    Double heap = memory.heapBytesPerLearner();
    facts.detail(
        "per learner %s%s off-heap, %s of transport logs",
        heap == null ? "" : bytes(Math.round(heap)) + " of heap, ",
        bytes(Math.round(memory.offHeapBytesPerLearner())),
        bytes(Math.round(memory.logBytesPerLearner())));
  }

  private void lanes(LaneShares lanes) {
    facts.detail(
        "%d: steps %s, receiving %s, sending %s, evaluation %s, idle %s",
        lanes.count(),
        share(lanes.step()),
        share(lanes.poll()),
        share(lanes.send()),
        share(lanes.evaluation()),
        share(lanes.idle()));
  }

  private void divergence(DivergenceSummary divergence) {
    String diverged = NumberFormats.learners(divergence.learners());
    facts.add(
        "%s of %,d at the end, %s",
        diverged,
        summary.run().learners(),
        divergence.times() == 0 ? "in evaluation" : times(divergence.times()) + " in total");
  }

  private void checkpoints(CheckpointSummary checkpoints) {
    facts.add(
        "%,d saved, %,d skipped (slow disk), %,d failed",
        checkpoints.saved(), checkpoints.skipped(), checkpoints.failed());
    facts.detail(
        "%s bytes and %s µs of lane time each",
        fixed(checkpoints.bytes(), 0), fixed(checkpoints.laneMicros(), 0));
  }

  private void resumed(ResumeSummary resumed) {
    facts.add(
        "%s, last at %s s: %s from checkpoints, %,d from a push; %,d updates lost",
        times(resumed.times()),
        fixed(resumed.atSeconds(), 1),
        NumberFormats.learners(resumed.fromCheckpoint()),
        resumed.fromPush(),
        resumed.updatesLost());
  }

  private void churn(ChurnSummary churn) {
    facts.add(
        "%,d left; rejoined: %,d from a checkpoint, %,d from a push, %,d from scratch; %,d updates lost",
        churn.departures(),
        churn.fromCheckpoint(),
        churn.fromPush(),
        churn.anew(),
        churn.updatesLost());
  }

  private static String times(long times) {
    return times == 1 ? "once" : count(times) + " times";
  }
}

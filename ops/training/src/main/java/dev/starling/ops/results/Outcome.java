package dev.starling.ops.results;

import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.LinkTable;
import dev.starling.measure.RunProgress;
import dev.starling.model.Evaluation;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TestPredictions;
import dev.starling.sim.VirtualOutcome;
import dev.starling.summary.RunMeasurements;
import dev.starling.summary.UnlistedEvents;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A finished run on either host: its measurements, and the hashes by which runs are compared.
 *
 * @param hashes identify a simulation; empty in real time, where no two runs are equal
 * @param draws hashes of the seeded draws in real time; empty in a simulation, whose {@code hashes}
 *     cover them
 * @param stoppedBy who has stopped the run; empty unless that was somebody other than the owner
 * @param failure the first failure of the run's code; empty without one
 */
public record Outcome(
    RunMeasurements measured,
    Optional<RunHashes> hashes,
    Optional<DrawHashes> draws,
    Optional<TestPredictions> predictions,
    String stoppedBy,
    String failure) {

  /**
   * Adds what a learner's host has kept of the test predictions of the saved model.
   *
   * @return empty if it has kept nothing
   */
  public Optional<Outcome> withPredictions(RunAssembly assembly, int learner, float[] kept) {
    int rows = assembly.data().test().size();
    return measured.test().stream()
        .filter(score -> score.learner() == learner && kept.length > 0)
        .map(score -> new Evaluation(score.loss(), score.accuracy(), rows, score.metrics()))
        .map(total -> with(TestPredictions.of(total, rows, kept)))
        .findAny();
  }

  /** Returns a copy with the saved model's predictions for the test set. */
  public Outcome with(TestPredictions ofSavedModel) {
    return new Outcome(measured, hashes, draws, Optional.of(ofSavedModel), stoppedBy, failure);
  }

  public static Outcome of(VirtualOutcome simulated) {
    return new Outcome(
        simulated.measured(),
        Optional.of(RunHashes.of(simulated)),
        Optional.empty(),
        Optional.empty(),
        "",
        "");
  }

  /** Returns the outcome of a run in real time, from the coordinator's result. */
  public static Outcome of(RunDescription run, RunResult result, LinkTable links) {
    RunProgress last = result.progress();
    long limit =
        run.limits().areUpdatesShared() ? 0 : last.anneal().shorten(run.limits().updates());
    RunMeasurements measured =
        new RunMeasurements(
            run,
            result.end(),
            result.seconds(),
            last,
            result.window(),
            () -> links,
            result.validation(),
            result.test(),
            result.test().stream()
                .filter(score -> limit > 0 && score.updates() >= limit)
                .map(LearnerScore::learner)
                .collect(Collectors.toSet()),
            result.consensusRms(),
            host(result));
    MembershipEvents events = result.membershipEvents();
    boolean haveMoved =
        !events.returns().isEmpty()
            || events.missingCount() > 0
            || run.checkpoints().isResumed()
            || run.churn().changesLearners();
    DrawHashes draws = DrawHashes.of(last.totals(), last.learners(), run.learners(), haveMoved);
    return new Outcome(
        measured,
        Optional.empty(),
        Optional.of(draws),
        Optional.empty(),
        result.stoppedBy(),
        result.failure());
  }

  private static RunMeasurements.Host host(RunResult result) {
    MembershipEvents events = result.membershipEvents();
    Map<Integer, String> nodeOfLearner = new HashMap<>();
    if (result.nodes().size() > 1) {
      for (LearnerScore score : result.test()) {
        result.hostOf(score.learner()).ifPresent(node -> nodeOfLearner.put(score.learner(), node));
      }
    }
    return new RunMeasurements.Host(
        "cluster",
        nodeOfLearner,
        null,
        nullIfEmpty(events.departures()),
        nullIfEmpty(events.arrivals()),
        events.returnsSummary(),
        nullIfEmpty(events.outages()),
        events.transport().links().isEmpty() ? null : events.transport(),
        UnlistedEvents.of(
            events.departuresNotKept(), events.arrivalsNotKept(), events.outagesNotKept()));
  }

  private static <T> List<T> nullIfEmpty(List<T> events) {
    return events.isEmpty() ? null : events;
  }
}

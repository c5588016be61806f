package dev.starling.ops.results;

import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.messages.Lateness;
import dev.starling.cluster.messages.NodeMemory;
import dev.starling.cluster.messages.RunProgress;
import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.LinkTable;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualOutcome;
import dev.starling.summary.LatenessMillis;
import dev.starling.summary.MemorySummary;
import dev.starling.summary.RunMeasurements;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A finished run on either host: its measurements, and the hashes by which runs are compared.
 *
 * @param hashes identify a simulation; empty in real time, where no two runs are equal
 * @param draws hashes of the seeded draws in real time; empty in a simulation, whose {@code hashes}
 *     cover them
 */
public record Outcome(
    RunMeasurements measured, Optional<RunHashes> hashes, Optional<DrawHashes> draws) {
  private static final double NS_PER_MS = 1e6;

  /** Returns the outcome of a simulation. */
  public static Outcome of(VirtualOutcome simulated) {
    return new Outcome(
        simulated.measured(), Optional.of(RunHashes.of(simulated)), Optional.empty());
  }

  /** Returns the outcome of a run in real time, from the coordinator's result. */
  public static Outcome of(RunDescription run, RunResult result, LinkTable links) {
    RunProgress last = result.progress();
    long limit = run.limits().updates();
    RunMeasurements measured =
        new RunMeasurements(
            run,
            result.end(),
            result.seconds(),
            last.totals(),
            last.updatesMin(),
            last.updatesMax(),
            result.window(),
            last.staleness().exact(),
            last.staleness().burnInOver(),
            last.stalenessLocal(),
            last.carried(),
            last.stalest(),
            last.slowest(),
            () -> links,
            result.validation(),
            result.test(),
            result.test().stream()
                .filter(score -> limit > 0 && score.updates() >= limit)
                .map(LearnerScore::learner)
                .collect(Collectors.toSet()),
            result.consensusRms(),
            host(run, result));
    MembershipEvents events = result.membershipEvents();
    boolean haveMoved =
        !events.returns().isEmpty()
            || events.missingCount() > 0
            || run.checkpoints().isResumed()
            || run.churn().changesLearners();
    DrawHashes draws = DrawHashes.of(last.totals(), last.learners(), run.learners(), haveMoved);
    return new Outcome(measured, Optional.empty(), Optional.of(draws));
  }

  private static RunMeasurements.Host host(RunDescription run, RunResult result) {
    RunProgress last = result.progress();
    MembershipEvents events = result.membershipEvents();
    Map<Integer, String> nodeOfLearner = new HashMap<>();
    if (result.nodes().size() > 1) {
      for (LearnerScore score : result.test()) {
        result.homeOf(score.learner()).ifPresent(node -> nodeOfLearner.put(score.learner(), node));
      }
    }
    return new RunMeasurements.Host(
        "cluster",
        last.nodes(),
        nodeOfLearner,
        last.lanes(),
        run.clock().isPaced() ? millis(last.updateLateness()) : null,
        millis(last.tickLateness()),
        memory(last.memory(), run.learners()),
        null,
        MembershipSummary.departures(events),
        MembershipSummary.arrivals(events),
        MembershipSummary.returns(events),
        MembershipSummary.outages(events),
        MembershipSummary.unlisted(events));
  }

  private static LatenessMillis millis(Lateness late) {
    return new LatenessMillis(
        late.p50Ns() / NS_PER_MS, late.p99Ns() / NS_PER_MS, late.maxNs() / NS_PER_MS);
  }

  private static MemorySummary memory(NodeMemory taken, double learners) {
    return taken.equals(NodeMemory.NONE)
        ? null
        : new MemorySummary(
            taken.heapBytes() == 0 ? null : (Double) (taken.heapBytes() / learners),
            taken.offHeapBytes() / learners,
            taken.logBytes() / learners,
            taken.heapBytes(),
            taken.offHeapBytes(),
            taken.logBytes());
  }
}

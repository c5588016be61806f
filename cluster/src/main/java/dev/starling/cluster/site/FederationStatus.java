package dev.starling.cluster.site;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.federation.SiteProgress;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.site.Answer;
import dev.starling.site.SiteGauges;
import dev.starling.site.SiteState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Describes sites as a cluster with one learner per node, for {@code starling status}, the live
 * page and the metrics. Stateless.
 */
public final class FederationStatus {
  private static final double NS_PER_SECOND = 1e9;

  private FederationStatus() {}

  /**
   * @param answers of one or more sites. Disjoint sets of sites can be in different runs; the
   *     status then has the first run, and the state of every site
   * @param own the measurements of the site that serves the status; {@link SiteGauges#NONE} for a
   *     command
   */
  public static ClusterStatus of(
      List<Answer.KnownSite> sites, List<Answer.Status> answers, SiteGauges own) {
    Optional<Answer.Status> run =
        answers.stream().filter(each -> !each.runId().isEmpty()).findFirst();
    String runId = run.map(Answer.Status::runId).orElse("");
    Map<String, SiteState> states = new TreeMap<>();
    Map<String, SiteState> ofRun = new TreeMap<>();
    for (Answer.Status answer : answers) {
      answer.states().forEach((name, state) -> states.merge(name, state, FederationStatus::later));
      if (answer.runId().equals(runId)) {
        answer.states().forEach((name, state) -> ofRun.merge(name, state, FederationStatus::later));
      }
    }
    List<ClusterStatus.NodeStatus> nodes =
        sites.stream()
            .sorted(Comparator.comparing(Answer.KnownSite::name))
            .map(site -> node(runId, site, Optional.ofNullable(states.get(site.name()))))
            .toList();
    return ClusterStatus.of(nodes, List.of())
        .runId(runId)
        .phase(phase(ofRun.values()))
        .learners(ofRun.size())
        .stalenessTarget(run.map(Answer.Status::stalenessTarget).orElse(Double.NaN))
        .progress(ofRun.isEmpty() ? List.of() : List.of(progress(ofRun.values(), own)))
        .build();
  }

  private static SiteState later(SiteState one, SiteState other) {
    long oneNs = one.progress().elapsedNs() + one.progress().waitedNs();
    return other.progress().elapsedNs() + other.progress().waitedNs() > oneNs ? other : one;
  }

  private static String phase(Collection<SiteState> states) {
    List<String> labels = states.stream().map(FederationStatus::label).toList();
    return Stream.of("RUNNING", "ENDING", "WAITING", "PREPARING", "FAULT")
        .filter(labels::contains)
        .findFirst()
        .orElse("");
  }

  /** Returns the name that a cluster has for the phase, if it has one. */
  private static String label(SiteState state) {
    return switch (state.phase()) {
      case STARTING -> "PREPARING";
      case TRAINING -> "RUNNING";
      case MIXING, REPORTING, ENDED -> "ENDING";
      case WAITING, FAULT -> state.phase().name();
    };
  }

  private static ClusterStatus.NodeStatus node(
      String runId, Answer.KnownSite site, Optional<SiteState> state) {
    List<NodeReport> report =
        state.stream()
            .map(known ->
                NodeReport.builder(runId, site.name(), counts(known), gauges(known))
                    .laneBusy(new double[] {Double.NaN})
                    .build())
            .toList();
    return new ClusterStatus.NodeStatus(
        site.name(),
        site.address(),
        site.isConnected(),
        state.map(FederationStatus::label).orElse(""),
        0,
        report);
  }

  private static CounterSnapshot counts(SiteState state) {
    SiteProgress progress = state.progress();
    CounterTotals totals =
        CounterTotals.none()
            .add(LearnerCounter.STEPS, progress.steps())
            .add(LearnerCounter.UPDATES, progress.updates())
            .add(LearnerCounter.PUSHES_SENT, progress.pushesSent())
            .add(LearnerCounter.PUSHES_MIXED, progress.pushesMixed())
            .add(LaneCounter.BYTES_SENT, progress.bytesSent())
            .add(LaneCounter.LEARNER_NS, progress.elapsedNs());
    return CounterSnapshot.ofLanes(progress.elapsedNs() / NS_PER_SECOND, totals, false);
  }

  private static LearnerGauges gauges(SiteState state) {
    long updates = state.progress().updates();
    return new LearnerGauges(
        1,
        state.isDone() ? 0 : 1,
        state.hasDiverged() ? 1 : 0,
        updates,
        updates,
        updates,
        0,
        AchievedGossip.NONE);
  }

  private static RunProgress progress(Collection<SiteState> states, SiteGauges own) {
    CounterSnapshot now =
        states.stream()
            .map(FederationStatus::counts)
            .reduce(
                CounterSnapshot.ofLanes(
                    0,
                    CounterTotals.none().add(LaneCounter.DROPPED_MISFIT, own.framesDropped()),
                    false),
                CounterSnapshot::plus);
    double loss = own.validation().loss();
    double accuracy = own.validation().accuracy();
    LearnerGauges gauges =
        states.stream()
            .map(FederationStatus::gauges)
            .reduce(LearnerGauges.NONE, LearnerGauges::plus);
    return RunProgress.builder(now, gauges)
        .nodes(states.size())
        .updatesMin(gauges.updatesMin())
        .updateRate(now.updateRateSince(CounterSnapshot.ZERO))
        .gossipRate(now.gossipRateSince(CounterSnapshot.ZERO))
        .stalenessRecent(own.stalenessUpdates())
        .stalenessSteps(own.stalenessSteps())
        .stalenessLaw(own.predictedUpdates())
        .lossMin(loss)
        .lossMedian(loss)
        .lossMax(loss)
        .accuracyMin(accuracy)
        .accuracyMedian(accuracy)
        .accuracyMax(accuracy)
        .build();
  }
}

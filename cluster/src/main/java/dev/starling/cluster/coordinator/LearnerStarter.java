package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.actor.LearnerEvent;
import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.summary.NodeDeparture;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Starts the learners of a run: tells each one that has no slot to start, again and again until it
 * answers. It also writes into the attendance book how lost learners came back. Used by the
 * coordinator's thread.
 */
final class LearnerStarter {
  private final CoordinatorContext coordinator;
  private final RunState run;
  private final MembershipLog book;
  private final RunClock clock;
  private final RunTimers timers;

  LearnerStarter(
      CoordinatorContext coordinator,
      RunState run,
      MembershipLog book,
      RunClock clock,
      RunTimers timers) {
    this.coordinator = coordinator;
    this.run = run;
    this.book = book;
    this.clock = clock;
    this.timers = timers;
  }

  /** Every node is prepared. */
  void begin() {
    if (!run.isPinned() && !run.description().isStaged()) {
      for (String line : run.spared().choose(run.nodes(), run.size())) {
        coordinator.log().info("run {}: {}", run.id(), line);
        run.tell(new RunEvent.Placed(line, 0));
      }
      coordinator.learners().sparing().spare(run.spared().addresses());
    }
    startMissing();
  }

  /** Starts all that have no slot, in the phases in which learners may have one. */
  void startMissing() {
    if (run.phase() == RunPhase.SEATING || run.isRunning()) {
      placeStages();
      if (coordinator.learners().sparing().isSettled()) {
        run.missing().forEach(this::start);
      }
      timers.startAgain();
    }
  }

  /** Some may not have heard it, or were asked before their node could slot them. */
  void startMissingAgain() {
    if (run.missing().findAny().isPresent()) {
      startMissing();
    }
  }

  /** These nodes are all that are left, reachable or not. */
  void retain(Set<ActorRef<ReporterMessage>> all) {
    run.stageAffinity()
        .retain(
            all.stream()
                .map(coordinator.addresses()::of)
                .map(NodeAddress::text)
                .collect(Collectors.toSet()));
  }

  private void placeStages() {
    double atSeconds = run.isRunning() ? Double.NaN : 0;
    run.stageAffinity().place().forEach(line -> run.tell(new RunEvent.Placed(line, atSeconds)));
  }

  private void start(int learner) {
    Optional<String> address = run.addressFor(learner);
    if (run.description().isStaged() && address.isEmpty()) {
      return;
    }
    LearnerMessage.Start start =
        run.learnerSlots().start(run.id(), learner, coordinator.fromLearners());
    coordinator.learners().tell(learner, address, start);
  }

  /**
   * A learner has its slot; returns whether that is news. Of a node that is not known, or not any
   * more, nothing is believed: the learner will be asked again.
   */
  boolean onStarted(LearnerEvent.Started started) {
    int learner = started.learner();
    double nowSeconds = clock.nowSeconds();
    run.learnerSlots().noteUpdates(learner, started.updates());
    Optional<RunNode> home = run.node(started.node());
    home.ifPresent(node -> run.learnerSlots().noteLife(learner, started.incarnation()));
    boolean isNews = home.filter(node -> run.learnerSlot(learner, node, nowSeconds)).isPresent();
    if (isNews && run.isRunning()) {
      if (!run.beginsAtOnce(learner)) {
        tell(book.onPlaced(learner, nowSeconds));
      }
      timers.publishSoon();
    }
    return isNews;
  }

  /** Learners that were lost or have moved go on. */
  void onResumed(CoordinatorMessage.Resumed resumed) {
    double nowSeconds = clock.nowSeconds();
    for (ResumedLearner back : resumed.learners()) {
      tell(book.onResumed(resumed.node(), back, nowSeconds));
      run.learnerSlots().noteScore(back.learner(), back.updates(), back.accuracy(), nowSeconds);
    }
  }

  private void tell(List<NodeDeparture> madeUpFor) {
    for (NodeDeparture each : madeUpFor) {
      coordinator.log().warn("run {}: {}", run.id(), each.text());
      run.tell(new RunEvent.Recovered(each));
    }
  }

  /** A learner's shard is handed over to another node, where it goes on. */
  void onLeft(LearnerEvent.Left left) {
    if (run.isRunning() && run.learnerSlots().livesOn(left.learner(), left.node())) {
      run.learnerSlots().noteUpdates(left.learner(), left.updates());
      run.handOver(left.learner(), clock.nowSeconds());
      run.missing().filter(learner -> learner == left.learner()).forEach(this::start);
      timers.startAgain();
      timers.publishSoon();
    }
  }
}

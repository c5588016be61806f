package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.actor.LearnerEvent;
import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.run.NodeCapacity;
import dev.starling.summary.NodeDeparture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Starts the learners of a run, repeating each start message until the learner confirms its slot.
 * Also logs the recoveries of lost learners. Used by the coordinator's thread.
 */
final class LearnerStarter {
  private final CoordinatorContext coordinator;
  private final RunState run;
  private final MembershipLog membershipLog;
  private final RunClock clock;
  private final RunTimers timers;

  LearnerStarter(
      CoordinatorContext coordinator,
      RunState run,
      MembershipLog membershipLog,
      RunClock clock,
      RunTimers timers) {
    this.coordinator = coordinator;
    this.run = run;
    this.membershipLog = membershipLog;
    this.clock = clock;
    this.timers = timers;
  }

  /** Starts the learners; call when every node is prepared. */
  void begin() {
    if (!run.isPinned() && !run.description().isStaged()) {
      for (String line : run.spared().choose(run.nodes(), run.description())) {
        coordinator.log().info("run {}: {}", run.id(), line);
        run.tell(new RunEvent.Placed(line, 0));
      }
      coordinator.learners().sparing(run.description()).spare(run.spared().addresses());
    }
    startMissing();
  }

  /**
   * Tells the user if the run has too few learners for its nodes, or for the lanes that it may use.
   */
  void tellUnused() {
    int nodes = run.routes().size() - run.spared().addresses().size();
    int lanes = run.routes().stream().mapToInt(Route::lanes).sum();
    List<String> used = new ArrayList<>();
    if (run.size() < nodes) {
      used.add(run.size() + " of " + nodes + " nodes");
    }
    if (run.size() < lanes && NodeCapacity.isSpread(run.description())) {
      used.add(run.size() + " of " + lanes + " cores");
    }
    if (!used.isEmpty()) {
      String line = "the run has learners for only " + String.join(" and ", used) + " (--learners)";
      coordinator.log().info("run {}: {}", run.id(), line);
      run.tell(new RunEvent.Placed(line, clock.nowSeconds()));
    }
  }

  /** Starts all learners without a slot, if the phase allows it. */
  void startMissing() {
    if (run.phase() == RunPhase.SEATING || run.isRunning()) {
      placeStages();
      if (coordinator.learners().sparing(run.description()).isSettled()) {
        run.missing().forEach(this::start);
      }
      timers.startAgain();
    }
  }

  /** Retries, because a message may have been lost or have arrived before its node was ready. */
  void startMissingAgain() {
    if (run.missing().findAny().isPresent()) {
      startMissing();
    }
  }

  /** Forgets the nodes that are not among {@code all}, the remaining members. */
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
    coordinator.learners().tell(run.description(), learner, address, start);
  }

  /**
   * Records a learner's slot, and returns whether it is new. A confirmation from an unknown or
   * departed node is ignored, and the learner is started again.
   */
  boolean onStarted(LearnerEvent.Started started) {
    int learner = started.learner();
    double nowSeconds = clock.nowSeconds();
    run.learnerSlots().noteUpdates(learner, started.updates());
    Optional<RunNode> home = run.node(started.node());
    home.ifPresent(node -> run.learnerSlots().noteLife(learner, started.incarnation()));
    boolean isNew = home.filter(node -> run.learnerSlot(learner, node, nowSeconds)).isPresent();
    if (isNew && run.isRunning()) {
      if (!run.beginsAtOnce(learner)) {
        tell(membershipLog.onPlaced(learner, nowSeconds));
      }
      timers.publishSoon();
    }
    return isNew;
  }

  /** Records the recovery of lost or migrated learners. */
  void onResumed(CoordinatorMessage.Resumed resumed) {
    double nowSeconds = clock.nowSeconds();
    for (ResumedLearner back : resumed.learners()) {
      tell(membershipLog.onResumed(resumed.node(), back, nowSeconds));
      run.learnerSlots().noteScore(back.learner(), back.updates(), back.accuracy(), nowSeconds);
    }
  }

  private void tell(List<NodeDeparture> recovered) {
    for (NodeDeparture each : recovered) {
      coordinator.log().warn("run {}: {}", run.id(), each.text());
      run.tell(new RunEvent.Recovered(each));
    }
  }

  /** Restarts a learner whose shard is moving to another node. */
  void onLeft(LearnerEvent.Left left) {
    if (run.phase() != RunPhase.ENDING && run.learnerSlots().livesOn(left.learner(), left.node())) {
      run.learnerSlots().noteUpdates(left.learner(), left.updates());
      run.handOver(left.learner(), clock.nowSeconds());
      run.missing().filter(learner -> learner == left.learner()).forEach(this::start);
      timers.startAgain();
      timers.publishSoon();
    }
  }
}

package dev.starling.cluster.lane;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.frames.LaneExchanges;
import dev.starling.cluster.frames.LaneLink;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeSum;
import dev.starling.gossiprate.Placement;
import dev.starling.learning.exchange.Delegates;
import dev.starling.measure.LaneCounter;
import dev.starling.run.NodeControl;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Connects a lane to its node's controller: reports what the lane has measured, and hands each new
 * choice to the lane's learners. Used by the lane's thread.
 */
final class LaneControl {
  /** This node's index in the data plane's routes, which also serves as the id of its machine. */
  private static final int HERE = 0;

  /**
   * The delay that cheap gossip allows the media driver, as a share of the time between exchanges.
   */
  private static final double TOLERATED_DELAY_SHARE = 0.05;

  private final PreparedRun prepared;
  private final NodeControl control;
  private final SlotTable slots;
  private final LaneLog log;
  private final LaneLink link = new LaneLink();
  private final LanePace pace = new LanePace();

  /** The directory's table from which the placement was built. */
  private int[] nodeByLearner;

  private Placement placement;

  /** Null unless machines exchange, and until the lane has had a learner. */
  private LaneExchanges exchanges;

  private IntPredicate isLive = learner -> true;
  private boolean areExchangesPlaced;
  private long reportedNs;
  private long polledNs;
  private long updates;
  private long models;
  private long stepNs;
  private long gossipNs;
  private long embeddedDriverNs;

  /** The last reading of {@link DataPlane#driverWorkNs}; 0 if there is none. */
  private long sharedDriverNs;

  private int learnersOnMachine;

  LaneControl(PreparedRun prepared, int parameters, SlotTable slots, LaneLog log) {
    this.prepared = prepared;
    this.slots = slots;
    this.log = log;
    control = prepared.control(parameters);
  }

  LaneLink link() {
    return link;
  }

  LaneExchanges exchanges() {
    return exchanges;
  }

  void exchangeThrough(LaneExchanges host) {
    exchanges = host;
  }

  /**
   * Must be called after a learner has come or gone, here or elsewhere.
   *
   * @param known the reachable learners; null while all are reachable
   */
  void onLearnersChanged(BitSet known) {
    isLive = known == null ? learner -> true : known::get;
    areExchangesPlaced = false;
  }

  /**
   * Counts updates that a learner of this lane has made, and the models that it has sent or mixed.
   */
  void onUpdates(long made, long gossiped) {
    models += gossiped;
    updates += made;
  }

  /**
   * Does what is due; called in every duty cycle while the clocks run.
   *
   * @param nowNs machine time
   * @param laneNs the time on the learners' clock
   */
  @SuppressWarnings("ReferenceEquality") // Each decision is a new object.
  void poll(DataPlane plane, Directory directory, int lane, long nowNs, long laneNs) {
    if (nodeByLearner == null) {
      reportedNs = nowNs;
      polledNs = nowNs;
    }
    if (directory.nodeByLearner() != nodeByLearner) {
      nodeByLearner = directory.nodeByLearner();
      place(plane);
    }
    if (link.choice().plan().hasEffect()) {
      if (slots.isSendingRemotely()) {
        link.measured().add(NodeSum.BLOCKED_NS, nowNs - polledNs);
      }
      if (nowNs - reportedNs >= NodeControl.REPORT_NS) {
        report(plane, nowNs);
      }
    } else {
      reportedNs = nowNs;
      updates = 0;
      models = 0;
      readTimes();
    }
    polledNs = nowNs;
    NodeChoice choice = control.choice();
    if (choice != link.choice()) {
      link.follow(choice);
      prepared.grid().setUpdateLength(choice.plan().updateLength());
      GossipPlan plan = pace.convert(choice.plan(), nowNs, laneNs);
      slots.forEach(slot -> slot.onPlan(plan, laneNs));
      if (exchanges != null) {
        exchanges.follow();
      }
    }
    if (exchanges != null && !areExchangesPlaced) {
      placeExchanges(plane, lane);
    }
  }

  private void report(DataPlane plane, long nowNs) {
    long stepBefore = stepNs;
    long gossipBefore = gossipNs;
    readTimes();
    link.measured()
        .addWork(
            updates,
            stepNs - stepBefore,
            gossipNs - gossipBefore + takeDriverNs(plane),
            nowNs - reportedNs);
    link.measured().add(NodeSum.MODELS, models);
    models = 0;
    NodeControl.count(link.choice(), updates, log::add);
    updates = 0;
    reportedNs = nowNs;
    control.report(link.measured(), nowNs);
    double exchangesPerSecond = link.choice().exchangesPerSecond();
    if (exchangesPerSecond > 0 && prepared.description().gossip().control().savesCpu()) {
      plane.tolerateDelay(
          (long) (TOLERATED_DELAY_SHARE * TimeUnit.SECONDS.toNanos(1) / exchangesPerSecond));
    }
  }

  /**
   * Returns this lane's share of the media driver's work since the last call. Only the budget of
   * cheap gossip includes the driver.
   */
  private long takeDriverNs(DataPlane plane) {
    if (!prepared.description().gossip().control().savesCpu()) {
      return 0;
    }
    long embeddedBefore = embeddedDriverNs;
    long sharedBefore = sharedDriverNs;
    embeddedDriverNs = log.get(LaneCounter.DRIVER_NS);
    sharedDriverNs = plane.driverWorkNs();
    long sharedNs = sharedBefore == 0 ? 0 : Math.max(0, sharedDriverNs - sharedBefore);
    return embeddedDriverNs
        - embeddedBefore
        + sharedNs * slots.taken().size() / Math.max(1, learnersOnMachine);
  }

  private void readTimes() {
    stepNs = log.get(LaneCounter.STEP_NS);
    gossipNs = log.get(LaneCounter.POLL_NS) + log.get(LaneCounter.SEND_NS);
  }

  private void placeExchanges(DataPlane plane, int lane) {
    areExchangesPlaced = true;
    IntPredicate isOnThisLane =
        learner -> nodeByLearner[learner] == HERE && plane.laneOf(HERE, learner) == lane;
    Delegates delegates = new Delegates(placement, nodeByLearner.length, isLive);
    exchanges.place(
        delegates,
        slots.taken().stream().mapToInt(LearnerSlot::learnerId).toArray(),
        placement.onePerThread(HERE, isLive.and(isOnThisLane.negate())),
        IntStream.range(0, delegates.count())
            .anyMatch(rank -> nodeByLearner[delegates.at(rank)] == HERE));
  }

  /** Nodes that share a media driver count as one machine, because no link lies between them. */
  private void place(DataPlane plane) {
    int[] machineOf = new int[nodeByLearner.length];
    long[] threadOf = new long[nodeByLearner.length];
    int hosted = 0;
    for (int learner = 0; learner < nodeByLearner.length; learner++) {
      int node = nodeByLearner[learner];
      machineOf[learner] = Placement.NOWHERE;
      if (node != Directory.UNKNOWN) {
        machineOf[learner] = plane.machineOf(node);
        threadOf[learner] = (long) node << Integer.SIZE | plane.laneOf(node, learner);
        hosted += node == HERE ? 1 : 0;
      }
    }
    placement = new Placement(machineOf, threadOf);
    learnersOnMachine = (int) IntStream.of(machineOf).filter(machine -> machine == HERE).count();
    areExchangesPlaced = false;
    link.place(placement, HERE);
    control.place(placement, HERE, hosted, Math.min(hosted, plane.lanesInUse()));
  }
}

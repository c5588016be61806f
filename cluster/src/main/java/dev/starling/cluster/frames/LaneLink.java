package dev.starling.cluster.frames;

import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.Placement;
import dev.starling.params.SliceEncoder;
import dev.starling.params.SliceQuantizer;

/**
 * The state that a lane's senders and its receiver share with the node's controller: the choice
 * that they follow, the placement, and the measurements that they add to. Used by the lane's
 * thread.
 */
public final class LaneLink {
  private final NodeMeasurements measured = new NodeMeasurements();
  private final SliceQuantizer quantizer = new SliceQuantizer();
  private final SliceEncoder encoder = new SliceEncoder();
  private NodeChoice choice = NodeChoice.NONE;

  /** Null until the node's controller has been told one. */
  private Placement placement;

  private int machine;

  /** Applies to the pushes that begin from now on. */
  public void follow(NodeChoice choice) {
    this.choice = choice;
  }

  /**
   * @param machine the id of this machine in {@code placement}
   */
  public void place(Placement placement, int machine) {
    this.placement = placement;
    this.machine = machine;
  }

  public NodeChoice choice() {
    return choice;
  }

  public NodeMeasurements measured() {
    return measured;
  }

  SliceQuantizer quantizer() {
    return quantizer;
  }

  SliceEncoder encoder() {
    return encoder;
  }

  boolean isControlled() {
    return choice.plan().isActive();
  }

  /** Returns whether a controller is active and {@code learner} is not on this machine. */
  boolean isRemote(int learner) {
    return isControlled() && placement.machineOf(learner) != machine;
  }

  /** Returns whether {@code learner} is known to be on another machine. */
  boolean isPlacedElsewhere(int learner) {
    return isRemote(learner) && placement.machineOf(learner) != Placement.NOWHERE;
  }

  /** Returns how many learners mix a push that another machine has sent to {@code learner}. */
  int fanOut(int learner) {
    return placement == null || placement.machineOf(learner) != machine ? 1 : placement.fanOut();
  }

  /** Requires a {@link #fanOut} above 1. */
  int nextOnLane(int learner) {
    return placement.nextOnThread(learner);
  }
}

package dev.starling.cluster.lane;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.Route;
import dev.starling.timeline.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;

/**
 * The lanes (worker threads) of one node. The node owns the group, not Akka's dispatcher, and
 * closes it after the actor system has terminated, when no learner is left to free.
 */
public final class LaneGroup implements AutoCloseable {
  /** Follows the index in the name of a learner's actor, if its run uses the extra lanes. */
  public static final String SPREAD_MARK = "-spread";

  private static final Map<String, LaneGroup> GROUPS = new ConcurrentHashMap<>();

  private final String key;
  private final Route route;
  private final List<Lane> lanes = new ArrayList<>();

  private LaneGroup(String key, Route route) {
    this.route = route;
    this.key = key;
  }

  /**
   * Starts the lanes of {@code plane}.
   *
   * @param key the key by which the dispatcher finds the group; unique in this JVM
   * @param timeline records the lanes' activity
   * @param faults receives errors that escape a duty cycle, and must stop the node
   */
  public static LaneGroup start(
      String key,
      int count,
      DataPlane plane,
      Directory directory,
      NanoClock clock,
      Timeline timeline,
      ErrorHandler faults) {
    LaneGroup group = new LaneGroup(key, plane.route(0));
    for (int index = 0; index < count; index++) {
      group.lanes.add(new Lane(index, plane, directory, clock, timeline, faults));
    }
    if (GROUPS.putIfAbsent(key, group) != null) {
      throw new IllegalStateException("lanes with the key " + key + " are already running");
    }
    group.lanes.forEach(Lane::startThread);
    return group;
  }

  static LaneGroup byKey(String key) {
    LaneGroup group = GROUPS.get(key);
    if (group == null) {
      throw new IllegalStateException("no lanes with the key " + key + " run in this JVM");
    }
    return group;
  }

  public int size() {
    return lanes.size();
  }

  public Lane lane(int index) {
    return lanes.get(index);
  }

  /** Returns the lane that runs {@code learner}. */
  public Lane laneOf(int learner, boolean usesExtraLanes) {
    return lanes.get(route.laneOf(learner, usesExtraLanes));
  }

  public List<Lane> all() {
    return List.copyOf(lanes);
  }

  /** Stops the threads and frees the learners that still have a slot. */
  @Override
  public void close() {
    GROUPS.remove(key);
    CloseHelper.closeAll(lanes);
  }
}

package dev.starling.cluster.lane;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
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
  /** Separates the learner's index from its lane's in the name of a learner's actor. */
  public static final char LANE_MARK = '-';

  private static final Map<String, LaneGroup> GROUPS = new ConcurrentHashMap<>();

  private final String key;

  private final List<Lane> lanes = new ArrayList<>();

  private LaneGroup(String key) {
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
    LaneGroup group = new LaneGroup(key);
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

  public Lane lane(int index) {
    return lanes.get(index);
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

package dev.starling.sim.group;

import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A group in virtual time, with one machine per member. The caller adds members and scripts their
 * trainers; the same seed and script give the same run. Used by one thread.
 */
public final class VirtualGroup implements AutoCloseable {
  private final long seed;
  private final EventQueue events = new EventQueue();
  private final GroupNetwork network;
  private final List<VirtualMember> members = new ArrayList<>();
  private int sessions;

  public VirtualGroup(int machines, GroupLink.Schedule links, long seed) {
    this.seed = seed;
    network = new GroupNetwork(machines, links, events, RandomStream.named(seed, "losses", 0));
  }

  /**
   * Starts a member now, on a machine that has no live node.
   *
   * @param parameters the trainer's model, of the same length on all members; not copied
   */
  public VirtualMember start(VirtualMember.Options options, float[] parameters) {
    RandomStream random = RandomStream.named(seed, "members", members.size());
    VirtualMember member = new VirtualMember(this, options, parameters, random);
    members.add(member);
    return member;
  }

  public long nowNs() {
    return events.nowNs();
  }

  public void after(long delayNs, Runnable action) {
    events.after(delayNs, action);
  }

  /** Runs until a condition holds, and returns false if it does not hold by {@code endNs}. */
  public boolean runUntil(BooleanSupplier isDone, long endNs) {
    while (!isDone.getAsBoolean()) {
      if (!events.runNext(endNs)) {
        return false;
      }
    }
    return true;
  }

  EventQueue events() {
    return events;
  }

  GroupNetwork network() {
    return network;
  }

  int nextSession() {
    return ++sessions;
  }

  @Override
  public void close() {
    members.forEach(VirtualMember::close);
    network.close();
  }
}

package dev.starling.sim.group;

import static dev.starling.sim.group.GroupSchedule.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.group.MemberSettings;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A {@link VirtualGroup} that a test drives with blocking calls, and whose links it may change. */
final class GroupFixture implements AutoCloseable {
  static final GroupLink FAST = new GroupLink(1e9, 1_000_000, 0);
  static final GroupLink CUT = new GroupLink(1e9, 1_000_000, 1);
  static final MemberSettings DEFAULTS = waitingFor(1);
  static final long STEP_NS = SECOND / 10;

  private static final int MACHINES = 8;
  private static final long TIMEOUT_NS = 300 * SECOND;

  final VirtualGroup group;
  GroupLink.Schedule links = (from, to, nowNs) -> FAST;

  /** By member: the token of its training loop, if one runs. */
  private final Map<VirtualMember, Object> loops = new HashMap<>();

  private final Map<VirtualMember, Integer> sizes = new HashMap<>();
  private final Set<VirtualMember> joined = new HashSet<>();

  GroupFixture(long seed) {
    group = new VirtualGroup(MACHINES, (from, to, nowNs) -> links.between(from, to, nowNs), seed);
  }

  static MemberSettings waitingFor(int minMembers) {
    return new MemberSettings(minMembers, 4, 2, Float.SIZE, 0, false);
  }

  static float[] filled(int length, float value) {
    float[] values = new float[length];
    Arrays.fill(values, value);
    return values;
  }

  /** Starts a member, whose trainer calls join. */
  VirtualMember start(VirtualMember.Options options, float[] parameters) {
    VirtualMember member = group.start(options, parameters);
    member.join(VirtualMember.NO_TIMEOUT, () -> joined.add(member));
    return member;
  }

  VirtualMember join(VirtualMember.Options options, float[] parameters) {
    VirtualMember member = start(options, parameters);
    awaitJoin(List.of(member));
    return member;
  }

  void awaitJoin(List<VirtualMember> members) {
    runUntil(() -> joined.containsAll(members));
  }

  /** Makes steps that add 1 to the first parameter. */
  void train(VirtualMember member, long stepNs) {
    train(member, stepNs, parameters -> parameters[0]++);
  }

  /** Makes steps until {@link #stop}. */
  void train(VirtualMember member, long stepNs, Consumer<float[]> update) {
    Object token = new Object();
    loops.put(member, token);
    loop(member, stepNs, update, token);
  }

  private void loop(VirtualMember member, long stepNs, Consumer<float[]> update, Object token) {
    member.compute(
        stepNs,
        () -> {
          if (token.equals(loops.get(member))) {
            member.step(
                () -> update.accept(member.parameters()),
                () -> loop(member, stepNs, update, token));
          }
        });
  }

  void stop(VirtualMember member) {
    loops.remove(member);
  }

  /** Stops a member's steps, and lets its trainer call finish. */
  void finish(VirtualMember member) {
    finish(member, VirtualMember.NO_TIMEOUT);
  }

  void finish(VirtualMember member, long timeoutNs) {
    stop(member);
    sizes.remove(member);
    member.finish(timeoutNs, size -> sizes.put(member, size));
  }

  /** Returns what the member's last finish has returned; null while it waits. */
  Integer sizeOf(VirtualMember member) {
    return sizes.get(member);
  }

  void awaitFinish(List<VirtualMember> members) {
    runUntil(() -> sizes.keySet().containsAll(members));
  }

  void runUntil(BooleanSupplier isDone) {
    assertThat(group.runUntil(isDone, group.nowNs() + TIMEOUT_NS)).as("done in time").isTrue();
  }

  void runFor(double seconds) {
    AtomicBoolean isOver = new AtomicBoolean();
    group.after((long) (seconds * SECOND), () -> isOver.set(true));
    group.runUntil(isOver::get, Long.MAX_VALUE);
  }

  @Override
  public void close() {
    group.close();
  }
}

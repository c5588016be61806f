package dev.starling.sim.group;

import dev.starling.group.MemberIdentity;
import dev.starling.group.MemberSettings;
import dev.starling.group.MemberState;
import dev.starling.group.Peer;
import dev.starling.learning.external.BufferTrainer;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.random.RandomStream;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * A simulated trainer with its shared memory and its node. The methods are those of the Java and
 * Python clients, except that one that would block takes what to do when it returns. After {@link
 * #leave} or {@link #crash}, no such continuation runs.
 */
public final class VirtualMember {
  /** The result of a {@link #finish} that has given up. */
  public static final int TIMED_OUT = -1;

  public static final long NO_TIMEOUT = Long.MAX_VALUE;

  /** How long a waiting client sleeps between two looks at the shared memory. */
  private static final long POLL_NS = 1_000_000;

  private final VirtualGroup group;
  private final Options options;
  private final float[] parameters;
  private final SharedModel shared;
  private final BufferTrainer trainer;
  private final RandomStream random;
  private final long id;
  private final long startedMs;
  private VirtualNode node;
  private boolean isGone;

  /** Null unless the trainer waits. */
  private Wait waiting;

  private record Wait(BooleanSupplier isOver, Runnable then) {}

  /**
   * The place and the settings of a member.
   *
   * @param isListed tells on which machines the member looks for peers
   * @param clockErrorMs by how much the machine's wall clock is ahead
   * @param resumedSteps the age and the progress of the checkpoint from which it starts, or 0
   */
  public record Options(
      int machine,
      MemberSettings settings,
      IntPredicate isListed,
      long clockErrorMs,
      long resumedSteps) {
    /** Describes a member with a fresh model and a right clock, which looks on all machines. */
    public Options(int machine, MemberSettings settings) {
      this(machine, settings, other -> true, 0, 0);
    }
  }

  VirtualMember(VirtualGroup group, Options options, float[] parameters, RandomStream random) {
    this.group = group;
    this.options = options;
    this.parameters = parameters;
    this.random = random;
    id = random.nextLong() | 1;
    startedMs = group.nowNs() / 1_000_000 + options.clockErrorMs();
    shared = SharedModel.allocate(TensorLayout.ofVector(parameters.length));
    trainer = new BufferTrainer(shared, FloatBuffer.wrap(parameters), group::nowNs);
    shared.set(HeaderWord.RESUMED_AGE, options.resumedSteps());
    shared.set(HeaderWord.RESUMED_PROGRESS, options.resumedSteps());
    shared.set(HeaderWord.LOADED, 1);
    startNode();
  }

  /** Starts a node in place of one that was killed. */
  public void startNode() {
    shared.add(HeaderWord.NODE_STARTS, 1);
    String address = VirtualGroup.addressOf(options.machine());
    MemberIdentity self =
        new VirtualIdentity(id, startedMs, shared.get(HeaderWord.NODE_STARTS), address);
    RandomStream draws = RandomStream.named(random.nextLong(), "member", 0);
    node = new VirtualNode(self, options, shared, group, draws, this::lookSoon);
  }

  /** Kills the node; the trainer goes on alone. */
  public void killNode() {
    node.kill();
    lookSoon();
  }

  /** Waits until the member {@link #hasJoined} or {@link #hasMissedEnd}, or the time is over. */
  public void join(long timeoutNs, Runnable then) {
    await(() -> hasJoined() || hasMissedEnd(), timeoutNs, then);
  }

  /**
   * Mixes, waits under the lead bound, and makes one optimizer step.
   *
   * @param update changes the parameters
   */
  public void step(Runnable update, Runnable then) {
    await(
        () -> !node.isAlive() || steps() < shared.get(HeaderWord.STEP_LIMIT),
        NO_TIMEOUT,
        () -> {
          update.run();
          shared.add(HeaderWord.STEPS, 1);
          trainer.serveOutbox();
          node.wake();
          then.run();
        });
  }

  /**
   * Waits for the final consensus.
   *
   * @param then receives the number of models in the mean, or {@link #TIMED_OUT}
   */
  public void finish(long timeoutNs, IntConsumer then) {
    shared.add(HeaderWord.FINISH, 1);
    node.wake();
    await(
        this::hasFinished,
        timeoutNs,
        () -> {
          shared.set(HeaderWord.WITHDRAWN, shared.get(HeaderWord.FINISH));
          node.wake();
          then.accept(hasFinished() ? (int) shared.get(HeaderWord.CONSENSUS_SIZE) : TIMED_OUT);
        });
  }

  /** Begins or ends a pause, in which θ may hold other weights. */
  public void togglePause() {
    shared.add(HeaderWord.PAUSES, 1);
    node.wake();
  }

  /** Lets time pass for the trainer, which neither mixes nor steps meanwhile. */
  public void compute(long durationNs, Runnable then) {
    group.after(
        durationNs,
        () -> {
          if (!isGone) {
            then.run();
          }
        });
  }

  public void leave() {
    node.leave();
    crash();
  }

  /** Ends the trainer and its node without a word to the peers. */
  public void crash() {
    node.kill();
    isGone = true;
    waiting = null;
  }

  private void await(BooleanSupplier isOver, long timeoutNs, Runnable then) {
    long beganNs = group.nowNs();
    waiting = new Wait(() -> isOver.getAsBoolean() || group.nowNs() - beganNs >= timeoutNs, then);
    if (timeoutNs != NO_TIMEOUT) {
      group.after(timeoutNs, this::look);
    }
    look();
  }

  private void lookSoon() {
    if (!isGone && trainer.serveSnapshot()) {
      node.wake();
    }
    if (waiting != null) {
      group.after(POLL_NS, this::look);
    }
  }

  private void look() {
    Wait wait = waiting;
    if (wait == null) {
      return;
    }
    if (trainer.applyInbox()) {
      node.wake();
    }
    if (wait.isOver().getAsBoolean()) {
      waiting = null;
      wait.then().run();
    } else if (trainer.serveOutbox()) {
      node.wake();
    }
  }

  private boolean hasFinished() {
    return shared.get(HeaderWord.FINISHED) == shared.get(HeaderWord.FINISH);
  }

  /** Returns the trainer's own array. */
  public float[] parameters() {
    return parameters;
  }

  /** Returns the memory whose header holds the member's statistics. */
  public SharedModel shared() {
    return shared;
  }

  public long id() {
    return id;
  }

  /** Returns the group's progress in steps, as this member sees it. */
  public double progress() {
    return shared.getDouble(HeaderWord.PROGRESS);
  }

  public long steps() {
    return shared.get(HeaderWord.STEPS);
  }

  /** Returns the number of another member's steps that this member's model lacks. */
  public long stalenessOf(VirtualMember other) {
    return other.steps() - node.stepsOf(other.state().slot());
  }

  /** Returns the state that the latest node has last announced. */
  public MemberState state() {
    return node.state();
  }

  /** Returns the members that the latest node hears. */
  public List<Peer> peers() {
    return node.peers();
  }

  public boolean hasJoined() {
    return shared.get(HeaderWord.JOINED) != 0;
  }

  public boolean hasMissedEnd() {
    return shared.get(HeaderWord.ENDED) != 0;
  }

  /** Whether the latest node has begun from a peer's model. */
  public boolean hasAdopted() {
    return node.hasAdopted();
  }

  public boolean hasNode() {
    return node.isAlive();
  }

  /** Whether the trainer has left or crashed. */
  public boolean isGone() {
    return isGone;
  }

  void close() {
    crash();
    shared.inbox().values().close();
    shared.outbox().values().close();
  }
}

package dev.starling.sim.group;

import static dev.starling.sim.group.GroupSchedule.SECOND;
import static dev.starling.sim.group.GroupSchedule.between;

import dev.starling.group.Peer;
import dev.starling.group.Phase;
import dev.starling.learning.external.HeaderWord;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The training script of one member under a {@link GroupSchedule}, which records what its user
 * would see. A step adds its duration in seconds to the first parameter, so that this <i>level</i>
 * tells how long a model has been trained, whoever has trained it. It adds noise to the last, so
 * that no two models are equal by chance.
 */
final class ScriptedTrainer {
  /** Two blocks, the second one padded. */
  static final int LENGTH = 5_000;

  static final double MIN_STEP_SECONDS = 0.12;
  static final double MAX_STEP_SECONDS = 0.24;

  /** Stands in θ during a pause, and must never reach a peer. */
  private static final float SWAPPED = -100_000;

  /**
   * The most by which a level may fall. A member may miss about 40 steps and still be averaged in,
   * which costs its partner half of that, and parts of a split group may differ by as much.
   */
  private static final double MAX_SETBACK = 40 * MAX_STEP_SECONDS;

  /** The index of the parameter that is 0 unless it has jumped. */
  private static final int JUMPING = 2;

  private static final long JOIN_TIMEOUT_NS = 40 * SECOND;

  final VirtualMember member;
  final int machine;
  final long startedNs;
  final boolean isRestarted;
  final List<Position> positions = new ArrayList<>();
  final List<Finish> finishes = new ArrayList<>();
  final List<Level> levels = new ArrayList<>();

  /** The times in which the member was not a sound and patient part of its group. */
  private final List<long[]> troubles = new ArrayList<>();

  long joinedNs = Long.MAX_VALUE;
  long goneNs = Long.MAX_VALUE;
  long divergedNs = Long.MAX_VALUE;

  long jumpedNs = Long.MAX_VALUE;

  /** Whether a weight that has jumped was in a model that passed for healthy. */
  boolean isHarmed;

  /** Whether the jumped weight has outlasted the node, or the last healthy peer. */
  boolean wasUnguarded;

  /** The evaluations from which the member came back in {@link Phase#CATCHING_UP}. */
  int catchUps;

  /**
   * The ids of the sound members that it heard at its join, if it began without a trained model.
   */
  List<Long> heardWhenUntrained = List.of();

  private final VirtualGroup group;
  private final GroupSchedule schedule;
  private final RandomStream random;
  private final long stepNs;
  private final float[] parameters = new float[LENGTH];
  private float highestLevel;
  private int round;
  private long idleUntilNs;
  private boolean pausesWhenIdle;
  private long timeoutNs = VirtualMember.NO_TIMEOUT;
  private boolean isDiverged;
  private boolean divergesNext;
  private boolean jumpsSoon;
  private long pushesAtLastStep;

  /**
   * One call of finish that has returned.
   *
   * @param mean the id of the consensus; 0 if there was none
   * @param model a hash of the parameters' bits
   */
  record Finish(
      long startNs,
      long endNs,
      int size,
      long mean,
      int model,
      boolean isDiverged,
      boolean saves) {}

  /**
   * The progress that a healthy member saw after its join or a step.
   *
   * @param checkpointAge tells from which checkpoint the model descended
   */
  record Position(long timeNs, double progress, long checkpointAge, long resets) {}

  /** The level after the join, a step or a consensus. */
  record Level(long timeNs, float value, boolean isOfStep) {}

  ScriptedTrainer(
      VirtualGroup group,
      GroupSchedule schedule,
      VirtualMember.Options options,
      boolean isRestarted,
      RandomStream random) {
    this.isRestarted = isRestarted;
    this.group = group;
    this.schedule = schedule;
    this.random = random;
    machine = options.machine();
    startedNs = group.nowNs();
    stepNs = between(MIN_STEP_SECONDS, MAX_STEP_SECONDS, random);
    parameters[0] = (float) (options.resumedSteps() * MIN_STEP_SECONDS);
    highestLevel = parameters[0];
    parameters[LENGTH - 1] = (float) random.nextGaussian();
    member = group.start(options, parameters);
    // The gain is 1, but the nodes switch between the weights and their extrapolation.
    member.shared().set(HeaderWord.OUTER_GAIN, schedule.seed() % 2 == 0 ? 1 : 0);
    if (isRestarted) {
      member.shared().set(HeaderWord.RESTARTED, 1);
    }
    member.join(JOIN_TIMEOUT_NS, this::onJoined);
  }

  private void onJoined() {
    if (!member.hasJoined()) {
      leave();
      return;
    }
    joinedNs = group.nowNs();
    if (member.shared().modelAge() == 0) {
      heardWhenUntrained =
          member.peers().stream().filter(peer -> !peer.state().isDiverged()).map(Peer::id).toList();
    }
    observe(false);
    skipPastRounds();
    train();
  }

  private void train() {
    member.compute(stepNs, () -> member.step(this::update, this::next));
  }

  private void update() {
    parameters[0] += (float) stepNs / SECOND;
    parameters[LENGTH - 1] += (float) random.nextGaussian();
    observe(true);
    long pushes = member.shared().get(HeaderWord.PUSHES_SENT);
    // The node must know the weights from before the jump, and how they usually change.
    if (jumpsSoon
        && !isDiverged
        && pushes > pushesAtLastStep
        && member.shared().getDouble(HeaderWord.RECENT_CHANGE) > 0
        && isUntroubled(group.nowNs() - 2 * SECOND, group.nowNs())) {
      jumpsSoon = false;
      isDiverged = true;
      highestLevel = 0;
      jumpedNs = group.nowNs();
      divergedNs = Math.min(divergedNs, jumpedNs);
      parameters[JUMPING] = -SWAPPED;
    }
    pushesAtLastStep = pushes;
  }

  private void next() {
    if (divergesNext) {
      // The node may already have checked θ for this step, and be in the middle of sending it.
      member.compute(between(0, 0.05, random), this::diverge);
    } else if (group.nowNs() < idleUntilNs) {
      evaluate();
    } else if (group.nowNs() >= schedule.finishesNs().get(round)) {
      finish();
    } else {
      train();
    }
  }

  private void diverge() {
    divergesNext = false;
    isDiverged = true;
    divergedNs = Math.min(divergedNs, group.nowNs());
    parameters[1 + random.nextInt(LENGTH - 1)] =
        random.nextInt(2) == 0 ? Float.NaN : Float.POSITIVE_INFINITY;
    next();
  }

  private void evaluate() {
    boolean pauses = pausesWhenIdle;
    float own = parameters[1];
    if (pauses) {
      member.togglePause();
      parameters[1] = SWAPPED;
    }
    member.compute(
        idleUntilNs - group.nowNs(),
        () -> {
          if (pauses) {
            parameters[1] = own;
            member.togglePause();
          }
          catchUps += member.state().phase() == Phase.CATCHING_UP ? 1 : 0;
          next();
        });
  }

  private void finish() {
    long startNs = group.nowNs();
    long limitNs = timeoutNs;
    timeoutNs = VirtualMember.NO_TIMEOUT;
    member.finish(limitNs, size -> onFinished(startNs, size));
  }

  private void onFinished(long startNs, int size) {
    isDiverged &= size <= 0;
    observe(false);
    long mean = size > 0 ? member.state().meanTaken() : 0;
    finishes.add(
        new Finish(
            startNs,
            group.nowNs(),
            size,
            mean,
            Arrays.hashCode(parameters),
            isDiverged,
            size > 0 && member.shared().isSaver()));
    long delayNs = random.nextInt(2) == 0 ? 0 : between(0, 3, random);
    if (size == VirtualMember.TIMED_OUT) {
      troubles.add(new long[] {startNs, group.nowNs() + delayNs + stepNs});
    }
    if (size == VirtualMember.TIMED_OUT && random.nextInt(2) == 0) {
      member.compute(delayNs, this::finish);
    } else if (round == schedule.finishesNs().size() - 1) {
      member.compute(delayNs, this::leave);
    } else {
      round++;
      skipPastRounds();
      member.compute(delayNs, this::train);
    }
  }

  private void skipPastRounds() {
    List<Long> times = schedule.finishesNs();
    while (round < times.size() - 1 && times.get(round) < group.nowNs()) {
      round++;
    }
  }

  /** Records the level, and checks that nothing unsound has come from a peer. */
  private void observe(boolean isOfStep) {
    boolean isSound = true;
    for (int i = 0; i < LENGTH; i++) {
      isSound &= Math.abs(parameters[i]) < (i == JUMPING ? Float.MAX_VALUE : -SWAPPED / 64);
    }
    boolean hasJumped = parameters[JUMPING] != 0;
    // A node that keeps jumped weights begins to learn their usual change anew.
    wasUnguarded |= hasJumped && member.shared().getDouble(HeaderWord.RECENT_CHANGE) == 0;
    // A peer's model may have replaced the diverged one.
    isDiverged &= !isSound || hasJumped;
    isHarmed |= hasJumped && !isDiverged;
    if (isDiverged) {
      highestLevel = 0;
      return;
    }
    if (!isSound) {
      throw new AssertionError(this + " has received a non-finite or swapped-in value");
    }
    if (parameters[0] < highestLevel - MAX_SETBACK) {
      throw new AssertionError(
          "%s is set back from level %s to %s at %s s"
              .formatted(this, highestLevel, parameters[0], group.nowNs() / 1e9));
    }
    highestLevel = Math.max(highestLevel, parameters[0]);
    levels.add(new Level(group.nowNs(), parameters[0], isOfStep));
    positions.add(
        new Position(
            group.nowNs(),
            member.progress(),
            member.shared().get(HeaderWord.CHECKPOINT_AGE),
            member.shared().get(HeaderWord.RESETS)));
  }

  private void leave() {
    member.leave();
    goneNs = group.nowNs();
  }

  void crash() {
    member.crash();
    goneNs = group.nowNs();
    troubles.add(new long[] {goneNs, Long.MAX_VALUE});
  }

  void restartNode(long downNs) {
    if (member.hasNode()) {
      wasUnguarded |= parameters[JUMPING] != 0;
      member.killNode();
      troubles.add(new long[] {group.nowNs(), group.nowNs() + downNs});
      member.compute(downNs, member::startNode);
    }
  }

  void idleUntil(long endNs, boolean pauses) {
    idleUntilNs = endNs;
    pausesWhenIdle = pauses;
  }

  void divergeSoon() {
    divergesNext = true;
  }

  void jumpSoon() {
    jumpsSoon = true;
  }

  void giveUpAfter(long nextTimeoutNs) {
    timeoutNs = nextTimeoutNs;
  }

  /**
   * Whether the member had joined by the first time, and did not fail or give up until the second.
   */
  boolean isUntroubled(long fromNs, long toNs) {
    return joinedNs <= fromNs && isSpared(fromNs, toNs);
  }

  boolean isSpared(long fromNs, long toNs) {
    return troubles.stream().noneMatch(time -> time[0] <= toNs && time[1] >= fromNs);
  }

  boolean hasEndedWith(long mean) {
    return hasTaken(mean) && member.shared().isResting() && member.state().meanTaken() == mean;
  }

  boolean hasTaken(long mean) {
    return finishes.stream().anyMatch(finish -> finish.mean() == mean);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "the member started on machine %d at %.3f s", machine, startedNs / 1e9);
  }
}

package dev.starling.learning.stage;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.PeerMessage;
import dev.starling.params.ParameterVector;
import org.agrona.CloseHelper;

/**
 * The passes of one stage, as a state machine. Forward passes go on while gradients come back, so
 * that no stage waits for a whole pass; each gradient is taken at the parameters with which its
 * pass went forward, and is applied to those of now:
 *
 * <pre>  g = ∇loss(θ_v; pass)      θ ← θ − γ·g      v: updates before the pass went forward</pre>
 *
 * <p>What a pass leaves behind is its inputs and v alone; on the way back the pass forward is made
 * again, which gives the same bits. Beyond stage s of S (from 0 on) at most S − s passes are under
 * way, which keeps all stages busy. So θ_v is at most S − 1 − s updates old in an even pipeline,
 * and the next stage always has room for what is sent. A pass that does not come back, because some
 * stage was lost, is forgotten after a while; its samples come again in the next epoch.
 *
 * <p>Source: Ravnest (arXiv 2401.01728), zero-bubble asynchronous model parallelism. Memory: a
 * version for each pass under way at most, beside θ and its gradient. Used by one thread.
 */
public final class MicroBatchScheduler implements AutoCloseable {
  /** As the first pass comes back nobody knows yet how long one takes. */
  private static final long FIRST_TIMEOUT_NS = 4_000_000_000L;

  private static final long LEAST_TIMEOUT_NS = 1_000_000_000;

  /** Patience in the longest time that a pass took of late. */
  private static final int TIMEOUT_FACTOR = 4;

  private final StagePlace place;
  private final StageNetwork network;
  private final StageSamples samples;
  private final int rows;
  private final MicroBatch[] passes;
  private final KeptVersions versions = new KeptVersions();
  private final ParameterVector gradient;

  private long next;
  private long updates;
  private double loss;
  private long slowestNs;
  private long returned;
  private long delays;
  private long lost;

  /** Whether a pass was given up since the patience last grew. */
  private boolean hasGivenUp;

  private MicroBatch leaving;

  /**
   * @param network becomes this object's
   * @param samples asked by the first stage alone
   * @param rows samples of every mini-batch of the cluster
   * @param firstNumber of its passes, above those of every earlier life
   */
  public MicroBatchScheduler(
      StagePlace place, StageNetwork network, StageSamples samples, int rows, long firstNumber) {
    this.place = place;
    this.network = network;
    this.samples = samples;
    this.rows = rows;
    next = firstNumber;
    gradient = ParameterVector.allocate(network.parameters());
    // The stage before has one pass more ahead of it than this one; and one may still be leaving.
    passes = new MicroBatch[place.mostAhead() + 2];
    for (int i = 0; i < passes.length; i++) {
      passes[i] =
          new MicroBatch(
              rows * (network.inputs() + 1), place.isLast() ? 0 : rows * (network.outputs() + 1));
    }
  }

  public StagePlace place() {
    return place;
  }

  /** Length of the stage's part of θ. */
  public int parameters() {
    return network.parameters();
  }

  /** The gradient of the last pass that went back. */
  public ParameterVector gradient() {
    return gradient;
  }

  /** Numbers in the longest message that comes or goes. */
  public int longestMessage() {
    return Math.max(passes[0].inputs.length(), passes[0].outputs.length());
  }

  /** Whether a pass can go back. */
  public boolean canGoBack() {
    return isAlone()
        || first(place.isLast() ? MicroBatch.State.READY : MicroBatch.State.RETURNED) != null;
  }

  /** Whether a pass can go forward, and the next stage has room for it. */
  public boolean canGoForward() {
    return !place.isLast()
        && ahead() < place.mostAhead()
        && first(place.isFirst() ? MicroBatch.State.FREE : MicroBatch.State.READY) != null;
  }

  /** Lets the next pass go forward. */
  public void goForward(ParameterVector theta, long nowNs) {
    MicroBatch pass = first(place.isFirst() ? MicroBatch.State.FREE : MicroBatch.State.READY);
    if (place.isFirst()) {
      samples.next(pass.inputs);
      pass.number = next++;
    }
    network.forward(theta, pass.inputs, rows, pass.outputs);
    copyTargets(pass);
    pass.updatesBefore = updates;
    pass.moveTo(MicroBatch.State.AHEAD, nowNs);
    pass.isLeaving = true;
  }

  /**
   * Lets the next pass go back, which gives {@link #gradient()}; θ is about to change then.
   *
   * @return the mean loss of its mini-batch
   */
  public double goBack(ParameterVector theta) {
    if (place.isLast()) {
      MicroBatch pass = first(isAlone() ? MicroBatch.State.FREE : MicroBatch.State.READY);
      if (isAlone()) {
        samples.next(pass.inputs);
      }
      loss = network.lossAndBackward(theta, pass.inputs, rows, gradient);
      finish(pass);
      return loss;
    }
    MicroBatch pass = first(MicroBatch.State.RETURNED);
    ParameterVector made = pass.version == null ? theta : pass.version;
    loss = pass.outputs.get(rows * network.outputs());
    network.backward(made, pass.inputs, rows, pass.outputs, gradient);
    delays += updates - pass.updatesBefore;
    returned++;
    versions.release(pass, passes);
    finish(pass);
    return loss;
  }

  /** θ is about to change: passes that are not back yet keep it as it is. */
  public void beforeChange(ParameterVector theta) {
    versions.keep(theta, passes);
  }

  /** A gradient has been applied. */
  public void onUpdated() {
    updates++;
  }

  /**
   * A part of a pass has come from the stage before, or of a gradient from the one behind.
   *
   * @return whether all of it is there
   */
  public boolean receive(FrameView frame, long nowNs) {
    boolean isForward = frame.kind() == FrameKind.PASS;
    MicroBatch pass = isForward ? arriving(frame, nowNs) : awaiting(frame);
    if (pass == null) {
      if (!isForward && hasGivenUp) {
        // It was not lost but slow, and so will the next be.
        slowestNs = 2 * timeoutNs() / TIMEOUT_FACTOR;
        hasGivenUp = false;
      }
      return false;
    }
    ParameterVector target = isForward ? pass.inputs : pass.outputs;
    int whole = isForward ? target.length() : rows * network.outputs() + 1;
    if (frame.offset() != pass.received || frame.length() > whole - pass.received) {
      return false;
    }
    target.copyFrom(frame.offset(), frame.parameters());
    pass.received += frame.length();
    if (pass.received < whole) {
      // One that is still coming is not lost, however slow its link.
      pass.heardNs = nowNs;
      return false;
    }
    if (!isForward) {
      slowestNs = Math.max(nowNs - pass.sinceNs, slowestNs - slowestNs / 64);
    }
    pass.moveTo(isForward ? MicroBatch.State.READY : MicroBatch.State.RETURNED, nowNs);
    return true;
  }

  /** Aims {@code peerMessage} at what is to leave next; false when there is nothing. */
  public boolean fill(PeerMessage peerMessage) {
    leaving = null;
    for (MicroBatch pass : passes) {
      if (pass.isLeaving && (leaving == null || pass.number < leaving.number)) {
        leaving = pass;
      }
    }
    if (leaving == null) {
      return false;
    }
    boolean isForward = leaving.state == MicroBatch.State.AHEAD;
    int target = place.learner() + (isForward ? 1 : -1);
    peerMessage.aim(
        isForward ? PeerMessage.Type.PASS : PeerMessage.Type.PASS_GRADIENT,
        target,
        leaving.number,
        0);
    ParameterVector numbers = isForward ? leaving.outputs : leaving.inputs;
    peerMessage.carryParameters(
        numbers, 0, isForward ? numbers.length() : rows * network.inputs() + 1);
    peerMessage.vouch();
    return true;
  }

  /** What left last is gone, or {@code isLost}. */
  public void onSent(boolean isLost) {
    leaving.isLeaving = false;
    leaving.isLost = isLost;
    if (leaving.state == MicroBatch.State.BACK) {
      leaving.state = MicroBatch.State.FREE;
    }
  }

  /** Forgets passes that will not come back, or of which the rest will not come. */
  public void expire(long nowNs) {
    for (MicroBatch pass : passes) {
      boolean isAwaited =
          pass.state == MicroBatch.State.AHEAD || pass.state == MicroBatch.State.ARRIVING;
      long timeoutNs = pass.isLost ? LEAST_TIMEOUT_NS : timeoutNs();
      if (isAwaited && !pass.isLeaving && nowNs - pass.heardNs >= timeoutNs) {
        versions.release(pass, passes);
        pass.moveTo(MicroBatch.State.FREE, nowNs);
        lost++;
        hasGivenUp = true;
      }
    }
  }

  /**
   * θ has been replaced: passes under way are forgotten, since what they hold may have diverged.
   */
  public void onReplaced() {
    for (MicroBatch pass : passes) {
      versions.release(pass, passes);
      // Of the one that the host is sending, the memory is free once that is gone.
      pass.isLeaving &= pass == leaving;
      pass.state = MicroBatch.State.FREE;
    }
  }

  /** When {@link #expire} should be called next, if nothing comes until then. */
  public long nextExpiryNs(long nowNs) {
    return nowNs + LEAST_TIMEOUT_NS;
  }

  private long timeoutNs() {
    return slowestNs == 0
        ? FIRST_TIMEOUT_NS
        : Math.max(LEAST_TIMEOUT_NS, TIMEOUT_FACTOR * slowestNs);
  }

  /** By how many updates θ had moved on when a gradient came, in the mean; 0 for the last stage. */
  public double meanDelay() {
    return returned == 0 ? 0 : (double) delays / returned;
  }

  /** Passes that never came back. */
  public long lost() {
    return lost;
  }

  /** Versions of θ that are there now, that of now included. */
  int versions() {
    return versions.count() + 1;
  }

  /** Passes beyond this stage. */
  int ahead() {
    int count = 0;
    for (MicroBatch pass : passes) {
      count +=
          pass.state == MicroBatch.State.AHEAD || pass.state == MicroBatch.State.RETURNED ? 1 : 0;
    }
    return count;
  }

  @Override
  public void close() {
    CloseHelper.closeAll(passes);
    CloseHelper.closeAll(network, versions, gradient);
  }

  /** Whether the stage is the whole model, which then trains by plain SGD. */
  private boolean isAlone() {
    return place.stages() == 1;
  }

  private void finish(MicroBatch pass) {
    if (place.isFirst()) {
      pass.state = MicroBatch.State.FREE;
    } else {
      pass.inputs.set(rows * network.inputs(), (float) loss);
      pass.state = MicroBatch.State.BACK;
      pass.isLeaving = true;
    }
  }

  private void copyTargets(MicroBatch pass) {
    for (int row = 0; row < rows; row++) {
      pass.outputs.set(
          rows * network.outputs() + row, pass.inputs.get(rows * network.inputs() + row));
    }
  }

  /** The pass of lowest number in a state; null when there is none. */
  private MicroBatch first(MicroBatch.State state) {
    MicroBatch first = null;
    for (MicroBatch pass : passes) {
      if (pass.state == state
          && !(pass.isLeaving && state == MicroBatch.State.FREE)
          && (first == null || pass.number < first.number)) {
        first = pass;
      }
    }
    return first;
  }

  private MicroBatch arriving(FrameView frame, long nowNs) {
    if (place.isFirst() || frame.source() != place.learner() - 1) {
      return null;
    }
    for (MicroBatch pass : passes) {
      if (pass.state != MicroBatch.State.FREE && pass.number == frame.pushSequence()) {
        return pass.state == MicroBatch.State.ARRIVING ? pass : null;
      }
    }
    MicroBatch free = first(MicroBatch.State.FREE);
    if (free != null) {
      free.number = frame.pushSequence();
      free.moveTo(MicroBatch.State.ARRIVING, nowNs);
    }
    return free;
  }

  private MicroBatch awaiting(FrameView frame) {
    for (MicroBatch pass : passes) {
      if (pass.state == MicroBatch.State.AHEAD
          && !pass.isLeaving
          && pass.number == frame.pushSequence()
          && frame.source() == place.learner() + 1) {
        return pass;
      }
    }
    return null;
  }
}

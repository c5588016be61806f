package dev.starling.learning.stage;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.PeerMessage;
import dev.starling.params.ParameterVector;
import org.agrona.CloseHelper;

/**
 * Schedules the micro-batches of one stage in asynchronous pipeline parallelism, as a state
 * machine. Forward passes continue while gradients come back, so no stage waits for a full round
 * trip. Each gradient is computed at the parameters of its forward pass (weight stashing) and
 * applied to the current ones:
 *
 * <pre>  g = ∇loss(θ_v; pass)      θ ← θ − γ·g      v: updates before the forward pass</pre>
 *
 * <p>Only a micro-batch's inputs and v are stored; the backward pass recomputes the activations,
 * bit for bit. At most S − s micro-batches are in flight beyond stage s of S (counted from 0),
 * which keeps all stages busy. So θ_v is at most S − 1 − s updates old in a balanced pipeline, and
 * the next stage always has room for what is sent. A micro-batch that does not return, because a
 * stage failed, is dropped after a timeout; its samples come again in the next training epoch.
 *
 * <p>Source: Ravnest (arXiv 2401.01728), zero-bubble asynchronous model parallelism. Memory: θ, its
 * gradient, and at most one stashed version per micro-batch in flight. Used by one thread.
 */
public final class MicroBatchScheduler implements AutoCloseable {
  /** The timeout until the first round trip has been measured. */
  private static final long FIRST_TIMEOUT_NS = 4_000_000_000L;

  private static final long LEAST_TIMEOUT_NS = 1_000_000_000;

  /** The timeout as a multiple of the longest recent round trip. */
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

  /** Whether a micro-batch has timed out since a late gradient last raised the timeout. */
  private boolean hasGivenUp;

  private MicroBatch leaving;

  /**
   * @param network owned by this object from now on
   * @param samples used only by the first stage
   * @param rows number of samples in each micro-batch of the replica
   * @param firstNumber the first micro-batch number; must exceed those of all earlier incarnations
   */
  public MicroBatchScheduler(
      StagePlace place, StageNetwork network, StageSamples samples, int rows, long firstNumber) {
    this.place = place;
    this.network = network;
    this.samples = samples;
    this.rows = rows;
    next = firstNumber;
    gradient = ParameterVector.allocate(network.parameters());
    // The previous stage has one more micro-batch in flight than this one, and another may still
    // be being sent.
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

  /** Returns the gradient of the last backward pass. */
  public ParameterVector gradient() {
    return gradient;
  }

  /** Returns the number of floats in the longest message sent or received. */
  public int longestMessage() {
    return Math.max(passes[0].inputs.length(), passes[0].outputs.length());
  }

  /** Whether a backward pass can run. */
  public boolean canGoBack() {
    return isAlone()
        || first(place.isLast() ? MicroBatch.State.READY : MicroBatch.State.RETURNED) != null;
  }

  /** Whether a forward pass can run and the next stage has room for its output. */
  public boolean canGoForward() {
    return !place.isLast()
        && ahead() < place.mostAhead()
        && first(place.isFirst() ? MicroBatch.State.FREE : MicroBatch.State.READY) != null;
  }

  /** Runs the next forward pass. */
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
   * Runs the next backward pass, which fills {@link #gradient()} for the step on θ that follows.
   *
   * @return the mean loss of the micro-batch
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

  /** Stashes θ for the micro-batches in flight. Must be called before θ changes. */
  public void beforeChange(ParameterVector theta) {
    versions.keep(theta, passes);
  }

  /** Records that a gradient was applied. */
  public void onUpdated() {
    updates++;
  }

  /**
   * Accepts a frame of activations from the previous stage, or of a gradient from the next.
   *
   * @return whether the frame completed its message
   */
  public boolean receive(FrameView frame, long nowNs) {
    boolean isForward = frame.kind() == FrameKind.PASS;
    MicroBatch pass = isForward ? arriving(frame, nowNs) : awaiting(frame);
    if (pass == null) {
      if (!isForward && hasGivenUp) {
        // The micro-batch was slow rather than lost, and later ones will be too: double the
        // timeout.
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
      // Any progress restarts the timeout, however slow the link.
      pass.heardNs = nowNs;
      return false;
    }
    if (!isForward) {
      slowestNs = Math.max(nowNs - pass.sinceNs, slowestNs - slowestNs / 64);
    }
    pass.moveTo(isForward ? MicroBatch.State.READY : MicroBatch.State.RETURNED, nowNs);
    return true;
  }

  /** Fills {@code peerMessage} with the next message to send; returns false if there is none. */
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

  /** Records that the last message was sent, or failed if {@code isLost}. */
  public void onSent(boolean isLost) {
    leaving.isLeaving = false;
    leaving.isLost = isLost;
    if (leaving.state == MicroBatch.State.BACK) {
      leaving.state = MicroBatch.State.FREE;
    }
  }

  /** Drops micro-batches whose gradient or remaining inputs have timed out. */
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
   * Drops all micro-batches in flight after θ was replaced, since their values may have diverged.
   */
  public void onReplaced() {
    for (MicroBatch pass : passes) {
      versions.release(pass, passes);
      // The buffer that the host is sending stays reserved until the send ends.
      pass.isLeaving &= pass == leaving;
      pass.state = MicroBatch.State.FREE;
    }
  }

  /** Returns when to call {@link #expire} next, if nothing arrives before then. */
  public long nextExpiryNs(long nowNs) {
    return nowNs + LEAST_TIMEOUT_NS;
  }

  private long timeoutNs() {
    return slowestNs == 0
        ? FIRST_TIMEOUT_NS
        : Math.max(LEAST_TIMEOUT_NS, TIMEOUT_FACTOR * slowestNs);
  }

  /**
   * Returns the mean gradient staleness, in updates since the forward pass; 0 for the last stage.
   */
  public double meanDelay() {
    return returned == 0 ? 0 : (double) delays / returned;
  }

  /** Returns the number of micro-batches that timed out. */
  public long lost() {
    return lost;
  }

  /** Returns the number of versions of θ in use, including the current one. */
  int versions() {
    return versions.count() + 1;
  }

  /** Returns the number of micro-batches between their forward and backward passes. */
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

  /** Returns the lowest-numbered micro-batch in {@code state}, or null if there is none. */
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

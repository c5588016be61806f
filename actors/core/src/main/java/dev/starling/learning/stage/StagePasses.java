package dev.starling.learning.stage;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.Parcel;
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
public final class StagePasses implements AutoCloseable {
  /** As the first pass comes back nobody knows yet how long one takes. */
  private static final long FIRST_PATIENCE_NS = 4_000_000_000L;

  private static final long LEAST_PATIENCE_NS = 1_000_000_000;

  /** Patience in the longest time that a pass took of late. */
  private static final int PATIENCE_FACTOR = 4;

  private final StagePlace place;
  private final StageNetwork network;
  private final StageSamples samples;
  private final int rows;
  private final Pass[] passes;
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

  private Pass leaving;

  /**
   * @param network becomes this object's
   * @param samples asked by the first stage alone
   * @param rows samples of every mini-batch of the cluster
   * @param firstNumber of its passes, above those of every earlier life
   */
  public StagePasses(
      StagePlace place, StageNetwork network, StageSamples samples, int rows, long firstNumber) {
    this.place = place;
    this.network = network;
    this.samples = samples;
    this.rows = rows;
    next = firstNumber;
    gradient = ParameterVector.allocate(network.parameters());
    // The stage before has one pass more ahead of it than this one; and one may still be leaving.
    passes = new Pass[place.mostAhead() + 2];
    for (int i = 0; i < passes.length; i++) {
      passes[i] =
          new Pass(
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

  /** Numbers in the longest parcel that comes or goes. */
  public int longestParcel() {
    return Math.max(passes[0].inputs.length(), passes[0].outputs.length());
  }

  /** Whether a pass can go back. */
  public boolean canGoBack() {
    return isAlone() || first(place.isLast() ? Pass.State.READY : Pass.State.RETURNED) != null;
  }

  /** Whether a pass can go forward, and the next stage has room for it. */
  public boolean canGoForward() {
    return !place.isLast()
        && ahead() < place.mostAhead()
        && first(place.isFirst() ? Pass.State.FREE : Pass.State.READY) != null;
  }

  /** Lets the next pass go forward. */
  public void goForward(ParameterVector theta, long nowNs) {
    Pass pass = first(place.isFirst() ? Pass.State.FREE : Pass.State.READY);
    if (place.isFirst()) {
      samples.next(pass.inputs);
      pass.number = next++;
    }
    network.forward(theta, pass.inputs, rows, pass.outputs);
    copyTargets(pass);
    pass.updatesBefore = updates;
    pass.moveTo(Pass.State.AHEAD, nowNs);
    pass.isLeaving = true;
  }

  /**
   * Lets the next pass go back, which gives {@link #gradient()}; θ is about to change then.
   *
   * @return the mean loss of its mini-batch
   */
  public double goBack(ParameterVector theta) {
    if (place.isLast()) {
      Pass pass = first(isAlone() ? Pass.State.FREE : Pass.State.READY);
      if (isAlone()) {
        samples.next(pass.inputs);
      }
      loss = network.lossAndBackward(theta, pass.inputs, rows, gradient);
      finish(pass);
      return loss;
    }
    Pass pass = first(Pass.State.RETURNED);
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
    Pass pass = isForward ? arriving(frame, nowNs) : awaiting(frame);
    if (pass == null) {
      if (!isForward && hasGivenUp) {
        // It was not lost but slow, and so will the next be.
        slowestNs = 2 * patienceNs() / PATIENCE_FACTOR;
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
    pass.moveTo(isForward ? Pass.State.READY : Pass.State.RETURNED, nowNs);
    return true;
  }

  /** Aims {@code parcel} at what is to leave next; false when there is nothing. */
  public boolean fill(Parcel parcel) {
    leaving = null;
    for (Pass pass : passes) {
      if (pass.isLeaving && (leaving == null || pass.number < leaving.number)) {
        leaving = pass;
      }
    }
    if (leaving == null) {
      return false;
    }
    boolean isForward = leaving.state == Pass.State.AHEAD;
    int target = place.learner() + (isForward ? 1 : -1);
    parcel.aim(isForward ? Parcel.Type.PASS : Parcel.Type.PASS_GRADIENT, target, leaving.number, 0);
    ParameterVector numbers = isForward ? leaving.outputs : leaving.inputs;
    parcel.carryParameters(numbers, 0, isForward ? numbers.length() : rows * network.inputs() + 1);
    parcel.vouch();
    return true;
  }

  /** What left last is gone, or {@code isLost}. */
  public void onSent(boolean isLost) {
    leaving.isLeaving = false;
    leaving.isLost = isLost;
    if (leaving.state == Pass.State.BACK) {
      leaving.state = Pass.State.FREE;
    }
  }

  /** Forgets passes that will not come back, or of which the rest will not come. */
  public void expire(long nowNs) {
    for (Pass pass : passes) {
      boolean isAwaited = pass.state == Pass.State.AHEAD || pass.state == Pass.State.ARRIVING;
      long patienceNs = pass.isLost ? LEAST_PATIENCE_NS : patienceNs();
      if (isAwaited && !pass.isLeaving && nowNs - pass.heardNs >= patienceNs) {
        versions.release(pass, passes);
        pass.moveTo(Pass.State.FREE, nowNs);
        lost++;
        hasGivenUp = true;
      }
    }
  }

  /**
   * θ has been replaced: passes under way are forgotten, since what they hold may have diverged.
   */
  public void onReplaced() {
    for (Pass pass : passes) {
      versions.release(pass, passes);
      // Of the one that the host is sending, the memory is free once that is gone.
      pass.isLeaving &= pass == leaving;
      pass.state = Pass.State.FREE;
    }
  }

  /** When {@link #expire} should be called next, if nothing comes until then. */
  public long nextExpiryNs(long nowNs) {
    return nowNs + LEAST_PATIENCE_NS;
  }

  private long patienceNs() {
    return slowestNs == 0
        ? FIRST_PATIENCE_NS
        : Math.max(LEAST_PATIENCE_NS, PATIENCE_FACTOR * slowestNs);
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
    for (Pass pass : passes) {
      count += pass.state == Pass.State.AHEAD || pass.state == Pass.State.RETURNED ? 1 : 0;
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

  private void finish(Pass pass) {
    if (place.isFirst()) {
      pass.state = Pass.State.FREE;
    } else {
      pass.inputs.set(rows * network.inputs(), (float) loss);
      pass.state = Pass.State.BACK;
      pass.isLeaving = true;
    }
  }

  private void copyTargets(Pass pass) {
    for (int row = 0; row < rows; row++) {
      pass.outputs.set(
          rows * network.outputs() + row, pass.inputs.get(rows * network.inputs() + row));
    }
  }

  /** The pass of lowest number in a state; null when there is none. */
  private Pass first(Pass.State state) {
    Pass first = null;
    for (Pass pass : passes) {
      if (pass.state == state
          && !(pass.isLeaving && state == Pass.State.FREE)
          && (first == null || pass.number < first.number)) {
        first = pass;
      }
    }
    return first;
  }

  private Pass arriving(FrameView frame, long nowNs) {
    if (place.isFirst() || frame.source() != place.learner() - 1) {
      return null;
    }
    for (Pass pass : passes) {
      if (pass.state != Pass.State.FREE && pass.number == frame.pushSequence()) {
        return pass.state == Pass.State.ARRIVING ? pass : null;
      }
    }
    Pass free = first(Pass.State.FREE);
    if (free != null) {
      free.number = frame.pushSequence();
      free.moveTo(Pass.State.ARRIVING, nowNs);
    }
    return free;
  }

  private Pass awaiting(FrameView frame) {
    for (Pass pass : passes) {
      if (pass.state == Pass.State.AHEAD
          && !pass.isLeaving
          && pass.number == frame.pushSequence()
          && frame.source() == place.learner() + 1) {
        return pass;
      }
    }
    return null;
  }
}

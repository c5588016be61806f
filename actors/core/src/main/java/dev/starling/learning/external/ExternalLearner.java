package dev.starling.learning.external;

import dev.starling.learning.LearnerState;
import dev.starling.learning.LearnerView;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.mixing.ModelCheck;
import dev.starling.learning.push.IncomingPush;
import dev.starling.learning.push.IncomingPushes;
import dev.starling.learning.push.PushBlocks;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.version.Origins;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * Push gossip for a model that an external trainer updates. Frames are validated as for any
 * learner, but are mixed into the {@link Inbox}, with w = ½, and never into θ. The versions of a
 * push are merged only once the trainer has applied it, so that θ never claims a step that it
 * lacks.
 *
 * <p>A version counts optimizer steps. Members claim slots without a coordinator, so an incarnation
 * is a random tag of a claim, not a counter: a version is valid only while its tag is that of the
 * slot's holder. Reads no clock and sends nothing. Used by the node's thread.
 */
public final class ExternalLearner implements LearnerView, AutoCloseable {
  /** The length of the version vector, and so the most members of a group. */
  public static final int SLOTS = 64;

  /** Sequence numbers from here on mark a model that the receiver has requested. */
  public static final long FIRST_REQUEST = 1L << 62;

  private static final float PUSH_WEIGHT = 0.5f;
  private static final int BLOCK = SharedModel.BLOCK_LENGTH;
  private static final Origins ORIGINS = Origins.of(SLOTS, SLOTS, SLOTS, 0);

  private final SharedModel shared;
  private final Inbox inbox;
  private final LearnerCounters counters = new LearnerCounters();
  private final DivergenceGuard guard =
      new DivergenceGuard(
          DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.STAY_OUT));
  private final ModelCheck check;
  private final ParameterView block = new ParameterView();
  private final int[] incarnations = new int[SLOTS];

  /** By source: whether its current push is mixed. */
  private final boolean[] isMixed = new boolean[SLOTS];

  /** By source: the block that its frames are filling; allocated on first use. */
  private final ParameterVector[] partialBlocks = new ParameterVector[SLOTS];

  private final long[] framesFrom = new long[SLOTS];

  /** By inbox: the versions and the number of the complete pushes that wait in it. */
  private final long[][] pendingVersions = new long[2][SLOTS];

  private final int[] pendingPushes = new int[2];
  private VersionVector versions;
  private IncomingPushes incoming;
  private long pushes;
  private long sequence;
  private boolean mixesPushes;
  private boolean mixesAfterStep;
  private long awaitedRequest;
  private IntToDoubleFunction awaitedWeights;
  private int awaitedBlocks;
  private boolean hasAwaited;

  /** Creates a learner that ignores pushes and has not claimed a slot. */
  public ExternalLearner(SharedModel shared) {
    this.shared = shared;
    inbox = new Inbox(shared, this::onApplied);
    check = new ModelCheck(shared.parameters(), guard);
    claim(0, 0);
  }

  /** Takes a slot, keeping the versions of the other members. */
  public void claim(int slot, int incarnation) {
    long[] known = new long[SLOTS];
    if (versions != null) {
      incoming.abandonAll();
      versions.copyTo(known);
    }
    long own = Version.of(incarnation, shared.get(HeaderWord.STEPS));
    versions = new VersionVector(ORIGINS, slot, own);
    versions.replace(valid(known));
    incoming =
        new IncomingPushes(SLOTS, new PushBlocks(), versions, parameters().length(), counters);
  }

  /**
   * Sets the holders of the slots, and forgets the versions of former holders.
   *
   * @param bySlot the incarnation of each slot's holder, or 0 for a vacant slot; copied
   */
  public void onPeersChanged(int[] bySlot) {
    if (!Arrays.equals(bySlot, incarnations)) {
      System.arraycopy(bySlot, 0, incarnations, 0, SLOTS);
      versions.replace(valid(versions.lendColumns().clone()));
    }
  }

  /**
   * Unlocks the inbox and catches up with the trainer. Must be called after each batch of frames.
   *
   * @return the number of steps that the trainer has made since the last call
   */
  public long poll() {
    inbox.release();
    long steps = Math.max(0, shared.get(HeaderWord.STEPS) - Version.count(versions.own()));
    for (long i = 0; i < steps; i++) {
      versions.advanceOwn();
    }
    if (steps > 0) {
      check.forget();
      mixesPushes |= mixesAfterStep;
      counters.add(LearnerCounter.STEPS, steps);
      counters.add(LearnerCounter.UPDATES, steps);
    }
    return steps;
  }

  /** Mixes the pushes that begin from now on, and no longer awaits a requested model. */
  public void mixPushes() {
    ignorePushes();
    mixesPushes = true;
  }

  /** Ignores all pushes, including the rest of those in progress. */
  public void ignorePushes() {
    mixesPushes = false;
    mixesAfterStep = false;
    awaitedRequest = 0;
    hasAwaited = false;
    Arrays.fill(isMixed, false);
  }

  /** Ignores all pushes until the trainer makes its next step. */
  public void ignorePushesUntilStep() {
    ignorePushes();
    mixesAfterStep = true;
  }

  /**
   * Mixes only the model that is sent in answer to {@code request}.
   *
   * @param request at least {@link #FIRST_REQUEST}
   * @param firstBlock the blocks before this one are skipped
   * @param weights returns the mixing weight of a block, in (0, 1]
   */
  public void awaitModel(long request, int firstBlock, IntToDoubleFunction weights) {
    ignorePushes();
    awaitedRequest = request;
    awaitedBlocks = firstBlock;
    awaitedWeights = weights;
  }

  /** Returns the first block of the model awaited last that has not reached the inbox. */
  public int awaitedBlocks() {
    return awaitedBlocks;
  }

  /** Whether the awaited model has arrived complete; the trainer may not have applied it yet. */
  public boolean hasAwaitedModel() {
    return hasAwaited;
  }

  /** Whether the trainer has applied everything that has arrived. */
  public boolean isInboxEmpty() {
    return inbox.isEmpty();
  }

  /** Returns the number of frames that have come from a slot, valid or not. */
  public long framesFrom(int slot) {
    return framesFrom[slot];
  }

  /** Handles a received frame, which is borrowed for the duration of this call. */
  public void onFrame(FrameView frame) {
    int source = frame.source();
    if (source >= 0 && source < SLOTS) {
      framesFrom[source]++;
    }
    IncomingPush push = incoming.accept(frame);
    if (push == null) {
      return;
    }
    if (frame.kind() == FrameKind.PUSH_VERSIONS) {
      isMixed[source] = isWanted(frame);
      return;
    }
    push.advanceParameters(frame.length());
    if (isMixed[source]) {
      mix(frame, push);
    } else if (push.isComplete()) {
      incoming.finish();
    }
  }

  private boolean isWanted(FrameView frame) {
    if (Version.incarnation(frame.sourceVersion()) != incarnations[frame.source()]) {
      return false;
    }
    if (frame.pushSequence() >= FIRST_REQUEST) {
      return frame.pushSequence() == awaitedRequest && !hasAwaited;
    }
    return mixesPushes;
  }

  private void mix(FrameView frame, IncomingPush push) {
    if (!isAcceptable(frame)) {
      counters.increment(LearnerCounter.FRAMES_INSANE);
      incoming.abandon();
      return;
    }
    int box = collect(frame);
    if (box < 0) {
      incoming.abandon();
      return;
    }
    counters.increment(LearnerCounter.FRAMES_MIXED);
    if (push.isComplete()) {
      long[] received = valid(push.metadata().versions());
      for (int slot = 0; slot < SLOTS; slot++) {
        pendingVersions[box][slot] = Math.max(pendingVersions[box][slot], received[slot]);
      }
      pendingPushes[box]++;
      counters.increment(LearnerCounter.MESSAGES_RECEIVED);
      hasAwaited |= frame.pushSequence() == awaitedRequest;
      incoming.finish();
    }
  }

  /**
   * The donor of a requested model has checked the mean magnitude of the whole. A single frame may
   * exceed that bound, and refusing the frame would repeat the request forever.
   */
  private boolean isAcceptable(FrameView frame) {
    return frame.pushSequence() >= FIRST_REQUEST
        ? Kernels.isSane(frame.parameters(), Float.MAX_VALUE)
        : guard.isSane(frame.parameters());
  }

  /**
   * Cuts a frame into blocks, and adds each block that it completes to the inbox.
   *
   * @return the inbox of the last such block, 0 if there is none, or −1 on failure
   */
  private int collect(FrameView frame) {
    int source = frame.source();
    if (partialBlocks[source] == null) {
      partialBlocks[source] = ParameterVector.allocate(BLOCK);
    }
    int box = 0;
    int done = 0;
    while (done < frame.length() && box >= 0) {
      int at = frame.offset() + done;
      int count = Math.min(BLOCK - at % BLOCK, frame.length() - done);
      block.wrap(frame.parameters(), done, count);
      if (count < BLOCK) {
        partialBlocks[source].copyFrom(at % BLOCK, block);
        block.wrap(partialBlocks[source], 0, BLOCK);
      }
      if ((at + count) % BLOCK == 0) {
        box =
            frame.pushSequence() < FIRST_REQUEST
                ? inbox.add(at / BLOCK, block, PUSH_WEIGHT)
                : addAwaited(at / BLOCK);
      }
      done += count;
    }
    return box;
  }

  private int addAwaited(int index) {
    if (index < awaitedBlocks) {
      return 0;
    }
    int box = inbox.add(index, block, (float) awaitedWeights.applyAsDouble(index));
    awaitedBlocks = box < 0 ? index : index + 1;
    return box;
  }

  private void onApplied(int box) {
    versions.raise(valid(pendingVersions[box]));
    counters.add(LearnerCounter.PUSHES_MIXED, pendingPushes[box]);
    Arrays.fill(pendingVersions[box], Version.NONE);
    pendingPushes[box] = 0;
  }

  /** Erases, in place, the versions that are not of their slot's holder. */
  private long[] valid(long[] bySlot) {
    for (int slot = 0; slot < SLOTS; slot++) {
      if (Version.incarnation(bySlot[slot]) != incarnations[slot]) {
        bySlot[slot] = Version.NONE;
      }
    }
    return bySlot;
  }

  /** Scans θ for divergence, at most once per step. */
  public boolean isSane() {
    return check.isSane();
  }

  /** Makes {@link #isSane} scan again, for a θ that the trainer may have written without a step. */
  public void forgetCheck() {
    check.forget();
  }

  /** Numbers the push that the host is about to begin. */
  public void beginPush() {
    sequence = ++pushes;
    counters.increment(LearnerCounter.PUSHES_ASKED);
  }

  /** Marks the push that the host is about to begin as the answer to a peer's request. */
  public void beginAnswer(long request) {
    sequence = request;
  }

  /** Returns the number of steps of a slot's holder that θ contains. */
  public long stepsOf(int slot) {
    return Version.count(versions.of(slot));
  }

  public LearnerCounters counters() {
    return counters;
  }

  @Override
  public int id() {
    return versions.owner();
  }

  @Override
  public LearnerState state() {
    return mixesPushes && !shared.isPaused() ? LearnerState.RUNNING : LearnerState.AWAITING_MODEL;
  }

  @Override
  public ParameterVector parameters() {
    return shared.parameters();
  }

  @Override
  public VersionVector versions() {
    return versions;
  }

  /** The trainer may write θ at any time, so the receiver's check is the one that counts. */
  @Override
  public boolean isKnownSane() {
    return check.isKnownSane();
  }

  @Override
  public long pushSequence() {
    return sequence;
  }

  @Override
  public double capacityIntegral() {
    return 0;
  }

  @Override
  public void close() {
    inbox.release();
    for (ParameterVector partial : partialBlocks) {
      if (partial != null) {
        partial.close();
      }
    }
  }
}

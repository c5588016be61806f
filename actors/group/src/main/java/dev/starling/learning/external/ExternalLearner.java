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
import dev.starling.params.TensorSpans;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.function.IntToDoubleFunction;
import org.agrona.collections.LongArrayQueue;

/**
 * The node's view of a model that an external trainer updates: its {@link ModelMirror}, its version
 * vector, and the whole model that the member has requested from a peer. Frames are validated as
 * for any learner. A version is merged when the mirror contains it; the trainer follows before its
 * next update.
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

  private static final int BLOCK = SharedModel.BLOCK_LENGTH;

  private final SharedModel shared;
  private final ModelMirror mirror;
  private final LearnerCounters counters = new LearnerCounters();
  private final DivergenceGuard guard =
      new DivergenceGuard(
          DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.STAY_OUT));
  private final ModelCheck check;
  private final ParameterView block = new ParameterView();
  private final FragmentVersions versions;

  /** The block that the frames of the awaited model are filling. */
  private final ParameterVector partialBlock = ParameterVector.allocate(BLOCK);

  private final long[] framesFrom = new long[SLOTS];

  /** The mirror's mark after each complete exchange that the trainer has not applied. */
  private final LongArrayQueue unapplied = new LongArrayQueue();

  private IncomingPushes incoming;
  private long sequence;
  private long awaitedRequest;
  private IntToDoubleFunction awaitedWeights;
  private int awaitedBlocks;
  private boolean hasAwaited;

  /** Creates a learner that has not claimed a slot. */
  public ExternalLearner(SharedModel shared) {
    this.shared = shared;
    mirror = new ModelMirror(shared, guard);
    check = new ModelCheck(mirror.parameters(), guard);
    versions = new FragmentVersions(shared.shape().fragments());
    claim(0, 0);
  }

  /** Takes a slot, keeping the versions of the other members. */
  public void claim(int slot, int incarnation) {
    if (incoming != null) {
      incoming.abandonAll();
    }
    versions.claim(slot, Version.of(incarnation, shared.get(HeaderWord.STEPS)));
    incoming =
        new IncomingPushes(SLOTS, new PushBlocks(), versions(), parameters().length(), counters);
  }

  /**
   * Sets the holders of the slots, and forgets the versions of former holders.
   *
   * @param bySlot the incarnation of each slot's holder, or 0 for a vacant slot; copied
   */
  public void onPeersChanged(int[] bySlot) {
    versions.setHolders(bySlot);
  }

  /**
   * Catches up with the trainer.
   *
   * @return the number of steps that the trainer has made since the last call
   */
  public long poll() {
    long steps = Math.max(0, shared.get(HeaderWord.STEPS) - Version.count(versions().own()));
    for (long i = 0; i < steps; i++) {
      versions.advanceOwn();
    }
    if (steps > 0) {
      counters.add(LearnerCounter.STEPS, steps);
      counters.add(LearnerCounter.UPDATES, steps);
    }
    mirror.collect();
    while (!unapplied.isEmpty() && mirror.hasApplied(unapplied.peekLong())) {
      unapplied.pollLong();
      counters.increment(LearnerCounter.PUSHES_MIXED);
    }
    return steps;
  }

  public ModelMirror mirror() {
    return mirror;
  }

  public DivergenceGuard guard() {
    return guard;
  }

  /** Returns the version vector of one fragment; each {@link #claim} makes a new one. */
  public VersionVector versionsOf(int fragment) {
    return versions.of(fragment);
  }

  /** Merges the versions of a peer with which every value of a fragment has been exchanged. */
  public void onExchanged(int fragment, long[] peerVersions) {
    versions.raise(fragment, peerVersions);
    // The first fragment counts for all.
    if (fragment == 0) {
      counters.increment(LearnerCounter.MESSAGES_RECEIVED);
      unapplied.offerLong(mirror.mark());
    }
  }

  /** Ignores the rest of the awaited model. */
  public void cancelRequest() {
    awaitedRequest = 0;
    hasAwaited = false;
  }

  /**
   * Mixes the model that is sent in answer to {@code request} into the mirror, from where {@link
   * ModelMirror#store} hands it to the trainer.
   *
   * @param request at least {@link #FIRST_REQUEST}
   * @param firstBlock the blocks before this one are skipped
   * @param weights returns the mixing weight of a block, in (0, 1]
   */
  public void awaitModel(long request, int firstBlock, IntToDoubleFunction weights) {
    mirror.cancelReads();
    hasAwaited = false;
    awaitedRequest = request;
    awaitedBlocks = firstBlock;
    awaitedWeights = weights;
  }

  /** Returns the first block of the model awaited last that has not been mixed in. */
  public int awaitedBlocks() {
    return awaitedBlocks;
  }

  /** Whether the awaited model has arrived complete. */
  public boolean hasAwaitedModel() {
    return hasAwaited;
  }

  /** Whether a frame comes from the holder of its source's slot. */
  public boolean isFromPeer(FrameView frame) {
    int source = frame.source();
    return source >= 0
        && source < SLOTS
        && source != id()
        && versions.holderOf(source) != 0
        && Version.incarnation(frame.sourceVersion()) == versions.holderOf(source);
  }

  /** Returns the number of frames of whole models that have come from a slot, valid or not. */
  public long framesFrom(int slot) {
    return framesFrom[slot];
  }

  /** Handles a frame of a whole model, which is borrowed for the duration of this call. */
  public void onFrame(FrameView frame) {
    int source = frame.source();
    if (source >= 0 && source < SLOTS) {
      framesFrom[source]++;
    }
    IncomingPush push = incoming.accept(frame);
    if (push == null || frame.kind() == FrameKind.PUSH_VERSIONS) {
      return;
    }
    push.advanceParameters(frame.length());
    if (isAwaited(frame)) {
      mix(frame, push);
    } else if (push.isComplete()) {
      incoming.finish();
    }
  }

  private boolean isAwaited(FrameView frame) {
    return awaitedRequest != 0
        && frame.pushSequence() == awaitedRequest
        && !hasAwaited
        && isFromPeer(frame);
  }

  /**
   * The donor has checked the mean magnitude of the whole model. A single frame may exceed that
   * bound, and refusing the frame would repeat the request forever.
   */
  private void mix(FrameView frame, IncomingPush push) {
    if (!Kernels.isSane(frame.parameters(), Float.MAX_VALUE)) {
      counters.increment(LearnerCounter.FRAMES_INSANE);
      incoming.abandon();
      return;
    }
    mixBlocks(frame);
    counters.increment(LearnerCounter.FRAMES_MIXED);
    if (push.isComplete()) {
      for (int fragment = 0; fragment < shared.shape().fragments(); fragment++) {
        onExchanged(fragment, push.metadata().versions());
      }
      hasAwaited = true;
      incoming.finish();
    }
  }

  /** Cuts a frame into blocks, and mixes in each block that it completes. */
  private void mixBlocks(FrameView frame) {
    for (int done = 0; done < frame.length(); ) {
      int at = frame.offset() + done;
      int count = Math.min(BLOCK - at % BLOCK, frame.length() - done);
      block.wrap(frame.parameters(), done, count);
      if (count < BLOCK) {
        partialBlock.copyFrom(at % BLOCK, block);
        block.wrap(partialBlock, 0, BLOCK);
      }
      if ((at + count) % BLOCK == 0 && at / BLOCK >= awaitedBlocks) {
        mirror.mix(at / BLOCK, block, (float) awaitedWeights.applyAsDouble(at / BLOCK));
        awaitedBlocks = at / BLOCK + 1;
      }
      done += count;
    }
  }

  /** Scans the mirror for divergence; meaningful once it holds a whole model. */
  public boolean isSane() {
    check.forget();
    return check.isSane();
  }

  /** Marks the push that the host is about to begin as the answer to a peer's request. */
  public void beginAnswer(long request) {
    sequence = request;
    counters.increment(LearnerCounter.PUSHES_ASKED);
  }

  /** Returns the number of steps of a slot's holder that all of θ contains. */
  public long stepsOf(int slot) {
    return Version.count(versions().of(slot));
  }

  /** Returns the number of steps of a slot's holder that a fragment of θ contains on average. */
  public long meanStepsOf(int slot) {
    return versions.meanStepsOf(slot);
  }

  public LearnerCounters counters() {
    return counters;
  }

  @Override
  public int id() {
    return versions().owner();
  }

  /** Whole models are never quantized, so no frame needs θ to be decoded. */
  @Override
  public LearnerState state() {
    return LearnerState.AWAITING_MODEL;
  }

  @Override
  public ParameterVector parameters() {
    return mirror.parameters();
  }

  @Override
  public TensorSpans tensors() {
    return shared.tensors();
  }

  @Override
  public VersionVector versions() {
    return versions.whole();
  }

  /** A read may change θ while it is sent, so the receiver's check is the one that counts. */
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
    mirror.close();
    partialBlock.close();
  }
}

package dev.starling.group;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.Placement;
import dev.starling.learning.exchange.Delegates;
import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.exchange.ExchangeHost;
import dev.starling.learning.exchange.ExchangedModel;
import dev.starling.learning.exchange.Fragment;
import dev.starling.learning.exchange.MachineExchange;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.ModelMirror;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import dev.starling.random.RandomStream;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;

/**
 * A member's gossip: the {@link MachineExchange} of runs, in which each member is a machine and its
 * model is the {@link ModelMirror}. No other class of this package knows how members gossip.
 *
 * <p>Each fragment of the model has its own exchange, and the fragments take turns, each with
 * another peer. That spreads the trainer's work over its steps, and the layers of a model do not
 * all deviate from the mean toward the same members' batches.
 *
 * <p>Exchanges conserve the sum of the models, so every step counts the same, and a member's data
 * weigh in proportion to its speed. With {@link MemberSettings#isEqualWeight}, they conserve the
 * sum in which each model is divided by its member's speed, and {@link MemberDrift} corrects the
 * drift toward the member's own data. Sets of slots are bit masks. Used by one thread.
 */
final class MemberExchange implements AutoCloseable {
  private final MemberSettings settings;
  private final SharedModel shared;
  private final ExternalLearner learner;
  private final ModelMirror mirror;
  private final ModelPort port;
  private final RandomStream random;
  private final ExchangeRate rate;
  private final PeerSpeeds speeds;
  private final ProcessorBudget budget;

  /** The exchange's own samples of the staleness are biased by its regular gaps, and unused. */
  private final NodeMeasurements unused = new NodeMeasurements();

  /** Null without equal weights. */
  private final MemberDrift drift;

  /** By fragment; empty until the member has a slot. */
  private final List<Part> parts = new ArrayList<>();

  /** The fragment whose turn it is. */
  private int turn;

  /** The version vector for which {@link #parts} were made; each claim of a slot has another. */
  private VersionVector versions;

  private final int[] incarnations = new int[ExternalLearner.SLOTS];

  private PeerTable peers;
  private Delegates delegates;
  private long partners;
  private int bits = Float.SIZE;
  private boolean isActive;
  private boolean hasCredit;

  MemberExchange(
      MemberSettings settings,
      SharedModel shared,
      ExternalLearner learner,
      ModelPort port,
      PeerSpeeds speeds,
      ProcessorBudget budget,
      RandomStream random) {
    this.settings = settings;
    this.shared = shared;
    this.learner = learner;
    this.port = port;
    this.speeds = speeds;
    this.budget = budget;
    this.random = random;
    mirror = learner.mirror();
    rate = new ExchangeRate(settings, shared.shape().fragments(), random);
    drift = settings.isEqualWeight() ? new MemberDrift(shared, mirror) : null;
  }

  /** Returns the bits per parameter of requests and replies. */
  int bits() {
    return bits;
  }

  /** Applies the peers, and whether this member takes part. */
  @SuppressWarnings("ReferenceEquality") // Each claim of a slot makes a new vector.
  void follow(PeerTable peers, boolean takesPart, long nowNs) {
    this.peers = peers;
    boolean isNewSlot = versions != learner.versions();
    if (isNewSlot) {
      versions = learner.versions();
      CloseHelper.closeAll(parts);
      parts.clear();
      int fragments = shared.shape().fragments();
      for (int index = 0; index < fragments; index++) {
        parts.add(new Part(new Fragment(index, fragments)));
      }
      turn = learner.id() % fragments;
    }
    for (int slot = 0; slot < incarnations.length; slot++) {
      // A request from before a pause would bring an old model.
      if (incarnations[slot] != peers.incarnations()[slot] || (isActive && !takesPart)) {
        incarnations[slot] = peers.incarnations()[slot];
        for (Part part : parts) {
          part.exchange.forget(slot);
        }
      }
    }
    isActive = takesPart;
    long next = peers.exchanging() | 1L << learner.id();
    if (next != partners || isNewSlot) {
      partners = next;
      place();
    }
    speeds.update(peers, partners, learner.id(), shared.get(HeaderWord.STEPS));
    if (drift != null) {
      delegates = delegates.weighted(speeds.inverseSpeeds());
    }
    bits = settings.bitsFor(shared.shape().mixedLength(), peers.remote() != 0);
    for (Part part : parts) {
      part.exchange.follow(delegates, bits, Double.POSITIVE_INFINITY, nowNs);
    }
  }

  private void place() {
    int[] machineOf = new int[ExternalLearner.SLOTS];
    Arrays.setAll(machineOf, slot -> isPartner(slot) ? slot : Placement.NOWHERE);
    Placement placement = new Placement(machineOf, LongStream.range(0, machineOf.length).toArray());
    delegates = new Delegates(placement, machineOf.length, slot -> true);
    rate.place(placement, learner.id());
    if (drift != null) {
      drift.reset();
    }
  }

  /** Records how many steps of a slot's holder the model lacks. */
  void onStaleness(int slot, long steps) {
    if (isActive && isPartner(slot)) {
      rate.onStaleness(steps);
    }
  }

  /** Takes a request or a reply, which is borrowed for the duration of this call. */
  void onFrame(FrameView frame, long nowNs) {
    if (isActive && learner.isFromPeer(frame)) {
      parts
          .get(Fragment.indexOf(frame.pushSequence(), parts.size()))
          .exchange
          .onFrame(frame, nowNs);
    }
  }

  /**
   * Begins the exchange that is due, and continues those in progress.
   *
   * @param steps the trainer's steps since the last call
   * @return the number of frames sent
   */
  int poll(long steps, long nowNs) {
    if (!isActive) {
      return 0;
    }
    hasCredit = budget.hasCredit();
    if (steps > 0) {
      rate.onSteps(steps);
    }
    int frames = 0;
    for (int first = turn, i = 0; i < parts.size(); i++) {
      frames += parts.get((first + i) % parts.size()).exchange.poll(nowNs);
    }
    if (drift != null) {
      drift.onSteps(steps);
      if (hasCredit) {
        drift.post(shared.shape().window() + sliceRoom());
      }
    }
    return frames;
  }

  @Override
  public void close() {
    CloseHelper.closeAll(parts);
    CloseHelper.close(drift);
  }

  private boolean isPartner(int slot) {
    return (partners >> slot & 1) != 0;
  }

  /**
   * A member that waits for the consensus never applies its half of a drift correction. The other
   * half alone would grow until it undoes the steps of those that still train.
   */
  private boolean isFinishing(int slot) {
    return peers.at(slot) != null && peers.at(slot).state().phase() == Phase.FINISHING;
  }

  private int sliceRoom() {
    return Math.min(shared.shape().window(), MachineExchange.MAX_SLICE);
  }

  /** One fragment: the mirror as its exchange reads it, and the port and the inbox as it writes. */
  private final class Part implements ExchangedModel, ExchangeHost, AutoCloseable {
    private final Fragment fragment;
    private final int start;
    private final ParameterVector values;
    private final TensorSpans tensors;
    private final VersionVector known;
    private final MachineExchange exchange;

    /** The steps that the peer had reported when the latest slice of a request left. */
    private long stepsWhenAsked;

    Part(Fragment fragment) {
      this.fragment = fragment;
      start = shared.shape().startOf(fragment.index());
      int end = shared.shape().startOf(fragment.index() + 1);
      values = mirror.parameters().slice(start, end - start);
      tensors = learner.tensors().from(start);
      known = learner.versionsOf(fragment.index());
      exchange = new MachineExchange(this, this, unused, random);
    }

    @Override
    public ParameterVector parameters() {
      return values;
    }

    @Override
    public TensorSpans tensors() {
      return tensors;
    }

    @Override
    public Fragment fragment() {
      return fragment;
    }

    @Override
    public int maxWindow() {
      return shared.shape().windowOfFragment(fragment.index());
    }

    @Override
    public boolean tryBeginRequest() {
      boolean begins = turn == fragment.index() && hasCredit && rate.tryBegin();
      turn = begins ? (turn + 1) % fragment.count() : turn;
      return begins;
    }

    @Override
    public boolean mayExtendRequest() {
      return hasCredit;
    }

    /** A peer answers after its next step, however long that takes. */
    @Override
    public boolean couldHaveAnswered(int slot) {
      Peer peer = peers.at(slot);
      return !isPartner(slot)
          || peer == null
          || peer.state().phase() != Phase.TRAINING
          || peer.heartbeat().steps() > stepsWhenAsked + 1;
    }

    @Override
    public void prefetch(int offset, int count, long version) {
      mirror.prefetch(start + offset, count, Version.count(version));
    }

    @Override
    public long versionAt(int offset, int count) {
      long steps = Math.min(mirror.stepsAt(start + offset, count), Version.count(versions.own()));
      return steps == ModelMirror.UNREAD
          ? Version.NONE
          : Version.of(Version.incarnation(versions.own()), steps);
    }

    @Override
    public ParameterVector anchor() {
      return null;
    }

    @Override
    public VersionVector versions() {
      return known;
    }

    @Override
    public DivergenceGuard guard() {
      return learner.guard();
    }

    @Override
    public LearnerCounters counters() {
      return learner.counters();
    }

    @Override
    public boolean canExchange() {
      return isActive;
    }

    @Override
    public boolean needsModel() {
      return false;
    }

    @Override
    public AdamOptimizer sharedAdam() {
      return null;
    }

    /** Keeps room in the inbox for the replies to the own requests, which cannot be held back. */
    @Override
    public int maxPayloadBytes(int peer) {
      boolean hasRoom = mirror.room() >= shared.shape().window() + sliceRoom();
      return hasRoom ? port.maxPayloadBytes(peer) : FULL;
    }

    @Override
    public boolean send(ExchangeFrame frame) {
      Peer peer = peers.at(frame.target());
      if (frame.kind() == FrameKind.EXCHANGE_PARAMETERS && peer != null) {
        stepsWhenAsked = peer.heartbeat().steps();
      }
      return port.send(frame);
    }

    @Override
    public void deliver(ExchangeFrame frame) {
      if (frame.carriesVersions()) {
        learner.onExchanged(fragment.index(), frame.allVersions());
      } else if (!mirror.add(start + frame.offset(), frame.parameters())) {
        learner.counters().increment(LearnerCounter.PUSHES_PARTIAL);
      } else if (drift != null && !isFinishing(frame.source())) {
        drift.onMove(
            start + frame.offset(), frame, delegates.moveFactor(learner.id(), frame.source()));
      }
    }

    @Override
    public void deliverToOwn(ExchangeFrame frame) {
      throw new IllegalStateException("a member fetches a model, and never takes it as a push");
    }

    @Override
    public void close() {
      exchange.close();
    }
  }
}

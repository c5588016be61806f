package dev.starling.cluster.group;

import dev.starling.cluster.frames.EgressLimit;
import dev.starling.cluster.frames.FrameRun;
import dev.starling.cluster.frames.FrameWatch;
import dev.starling.cluster.frames.InjectedFaults;
import dev.starling.cluster.frames.LaneLink;
import dev.starling.cluster.frames.VersionLimits;
import dev.starling.cluster.seal.RunSeal;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.group.Member;
import dev.starling.learning.LearnerView;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.measure.LinkLog;
import dev.starling.version.Origins;
import org.agrona.concurrent.NanoClock;

/**
 * Presents a member to the senders and the receiver of frames, as a run of one learner per node. A
 * new secret needs a new instance. Used by the lane's thread.
 */
final class MemberLinks implements FrameRun, FrameRun.Taker, FrameRun.Exchanges, FrameWatch {
  /** Bounds the time for which one poll delays the replies. */
  static final int MAX_BYTES_PER_POLL = 1_000_000;

  private final ExternalLearner learner;
  private final Member member;
  private final NanoClock clock;
  private final long key;
  private final RunSeal seal;
  private final VersionLimits limits = new VersionLimits(ExternalLearner.SLOTS);
  private final LaneLink link = new LaneLink();
  private long bytesReceived;

  /**
   * @param key distinguishes the group's frames from those of other groups and layouts
   */
  MemberLinks(Member member, ExternalLearner learner, NanoClock clock, long key, RunSecret secret) {
    this.member = member;
    this.clock = clock;
    this.learner = learner;
    this.key = key;
    seal = new RunSeal(secret, key);
  }

  /** Returns the bytes of parameters received since the last call. */
  long takeBytesReceived() {
    long bytes = bytesReceived;
    bytesReceived = 0;
    return bytes;
  }

  @Override
  public long key() {
    return key;
  }

  @Override
  public long maxBytesPerPoll() {
    return MAX_BYTES_PER_POLL;
  }

  @Override
  public double parameterBound() {
    return DivergenceSettings.DEFAULT_PARAMETER_BOUND;
  }

  @Override
  public InjectedFaults faults() {
    return InjectedFaults.NONE;
  }

  @Override
  public EgressLimit egress() {
    return EgressLimit.of(0);
  }

  @Override
  public RunSeal seal() {
    return seal;
  }

  @Override
  public Origins origins() {
    return learner.versions().origins();
  }

  @Override
  public VersionLimits limits() {
    return limits;
  }

  @Override
  public FrameWatch watch() {
    return this;
  }

  @Override
  public LaneLink link() {
    return link;
  }

  @Override
  public LinkLog links() {
    throw new IllegalStateException("a member's node relays no push to another learner");
  }

  @Override
  public Taker takerOf(int target) {
    return target == learner.id() ? this : null;
  }

  @Override
  public void onFrame(FrameView frame, long nowNs) {
    member.onFrame(frame, nowNs);
  }

  @Override
  public Exchanges exchanges() {
    return this;
  }

  @Override
  public void onFrame(FrameView frame) {
    member.onFrame(frame, clock.nanoTime());
  }

  /** A member's node has one lane, so no honest peer sends such a frame. */
  @Override
  public void onRelayed(FrameView frame) {
    learner.counters().increment(LearnerCounter.FRAMES_MALFORMED);
  }

  @Override
  public LearnerView learner() {
    return learner;
  }

  @Override
  public int parameters() {
    return learner.parameters().length();
  }

  @Override
  public void onMixed(long address, int bytes) {
    bytesReceived += bytes;
  }
}

package dev.starling.sim;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;

/**
 * One frame in virtual time, read either straight from the learner that sends it or from the copy
 * that was in the air. One class for both, so that the learner's calls see no other in a run but
 * {@link LentPush}. Aimed anew for each frame; used by one thread.
 */
final class VirtualFrame implements FrameView {
  /** One stream for all: sequences are unique per source, over its incarnations too. */
  static final int SESSION = 1;

  private final FrameCut cut;
  private final ParameterView parameters = new ParameterView();

  private SentMessage peerMessage;
  private VersionVector liveVersions;
  private long[] versions;
  private ParameterVector theta;
  private FrameKind kind;
  private boolean carriesVersions;
  private int offset;
  private int length;

  VirtualFrame(FrameCut cut) {
    this.cut = cut;
  }

  /** Aims at a push, where it lies. */
  VirtualFrame live(SentMessage aimed, VersionVector vector, ParameterVector from) {
    peerMessage = aimed;
    liveVersions = vector;
    versions = null;
    theta = from;
    return this;
  }

  /** Aims at a message whose versions were captured, or that has none. */
  VirtualFrame captured(SentMessage aimed, long[] columns, ParameterVector from) {
    peerMessage = aimed;
    liveVersions = null;
    versions = columns;
    theta = from;
    return this;
  }

  /** Aims at one frame of it. */
  VirtualFrame at(int frame) {
    kind = cut.kind(peerMessage, frame);
    offset = cut.offset(peerMessage, frame);
    length = cut.length(peerMessage, frame);
    carriesVersions = kind.payload() == FrameKind.Payload.VERSIONS;
    if (kind.payload() == FrameKind.Payload.PARAMETERS) {
      parameters.wrap(theta, offset, length);
    }
    return this;
  }

  @Override
  public int session() {
    return SESSION;
  }

  @Override
  public FrameKind kind() {
    return kind;
  }

  @Override
  public int source() {
    return peerMessage.source;
  }

  @Override
  public int target() {
    return peerMessage.target;
  }

  @Override
  public long pushSequence() {
    return peerMessage.sequence;
  }

  @Override
  public long sourceVersion() {
    return peerMessage.sourceVersion;
  }

  @Override
  public double capacityIntegral() {
    return peerMessage.trim;
  }

  @Override
  public boolean carriesVersions() {
    return carriesVersions;
  }

  @Override
  public int offset() {
    return offset;
  }

  @Override
  public int length() {
    return length;
  }

  @Override
  public long version(int index) {
    return liveVersions != null ? liveVersions.column(offset + index) : versions[offset + index];
  }

  @Override
  public boolean hasNegativeVersion() {
    return lentVersions() == null
        ? FrameView.super.hasNegativeVersion()
        : liveVersions.hasNegative();
  }

  /** A source has no input between the frames of a push that arrives at once. */
  @Override
  public VersionVector lentVersions() {
    return liveVersions != null && length == liveVersions.count() ? liveVersions : null;
  }

  @Override
  public void copyVersions(long[] target, int at) {
    if (liveVersions != null) {
      liveVersions.copyColumns(offset, target, at, length);
    } else {
      System.arraycopy(versions, offset, target, at, length);
    }
  }

  @Override
  public ParameterView parameters() {
    return parameters;
  }

  @Override
  public long value() {
    return peerMessage.value;
  }
}

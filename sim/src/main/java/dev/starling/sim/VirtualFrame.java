package dev.starling.sim;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.ReusedFrame;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;

/**
 * A view of one simulated frame, either in the sender's memory or in a copy in flight. One class
 * serves both, so that the learner's call sites see only this class and {@link LentPush}. Reused
 * for each frame; used by one thread.
 */
final class VirtualFrame extends ReusedFrame {
  /** One session serves all, because sequence numbers are unique per source across incarnations. */
  static final int SESSION = 1;

  private final FrameCut cut;
  private final ParameterView parameters = new ParameterView();

  private SentMessage peerMessage;
  private VersionVector liveVersions;
  private long[] versions;
  private ParameterVector theta;

  VirtualFrame(FrameCut cut) {
    this.cut = cut;
    session = SESSION;
  }

  /** Wraps a push in its sender's memory. */
  VirtualFrame live(SentMessage aimed, VersionVector vector, ParameterVector from) {
    peerMessage = aimed;
    liveVersions = vector;
    versions = null;
    setDelayed(false);
    theta = from;
    return this;
  }

  /** Wraps a message whose versions were copied, or that has none. */
  VirtualFrame captured(SentMessage aimed, long[] columns, ParameterVector from) {
    peerMessage = aimed;
    liveVersions = null;
    versions = columns;
    setDelayed(false);
    theta = from;
    return this;
  }

  /** Selects one frame of the wrapped message. */
  VirtualFrame at(int frame) {
    kind = cut.kind(peerMessage, frame);
    offset = cut.offset(peerMessage, frame);
    length = cut.length(peerMessage, frame);
    source = peerMessage.source;
    target = peerMessage.target;
    pushSequence = peerMessage.sequence;
    sourceVersion = peerMessage.sourceVersion;
    capacityIntegral = peerMessage.capacityIntegral;
    if (kind.payload() == FrameKind.Payload.PARAMETERS) {
      parameters.wrap(theta, offset, length);
    }
    return this;
  }

  @Override
  public long version(int index) {
    return liveVersions != null ? liveVersions.column(offset + index) : versions[offset + index];
  }

  @Override
  public boolean hasNegativeVersion() {
    return lentVersions() == null ? super.hasNegativeVersion() : liveVersions.hasNegative();
  }

  /** Lending is safe, because a source gets no input between the frames of an instant push. */
  @Override
  public VersionVector lentVersions() {
    return liveVersions != null && length == liveVersions.count() ? liveVersions : null;
  }

  @Override
  public void copyVersions(long[] into, int at) {
    if (liveVersions != null) {
      liveVersions.copyColumns(offset, into, at, length);
    } else {
      System.arraycopy(versions, offset, into, at, length);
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

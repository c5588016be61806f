package dev.starling.sim.group;

import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.wire.FrameWriter;

/** A copy of one frame on its way between two simulated members. Pooled by the network. */
final class GroupFrame implements FrameView, AutoCloseable {
  /** The most words of a frame. As on a real link, frames end inside the mirror's blocks. */
  static final int MAX_LENGTH = 3_000;

  private final ParameterVector payload = ParameterVector.allocate(MAX_LENGTH);
  private final long[] versions = new long[ExternalLearner.SLOTS];
  private final ParameterView view = new ParameterView();
  private final ExchangeFrame frame = new ExchangeFrame();
  private int session;

  /**
   * Becomes a copy of a frame, and returns its bytes on the wire.
   *
   * @param from distinguishes the sender's frames from those of all other nodes
   */
  int fill(int from, ExchangeFrame original) {
    session = from;
    frame.aimLike(original);
    if (original.carriesVersions()) {
      System.arraycopy(original.allVersions(), 0, versions, 0, versions.length);
      frame.carry(original.kind(), versions, original.offset(), original.length());
      return FrameWriter.versionFrameBytes(original.length());
    }
    payload.copyFrom(0, original.parameters());
    frame.carry(original.kind(), original.offset(), view.wrap(payload, 0, original.length()));
    return FrameWriter.parameterFrameBytes(original.length());
  }

  @Override
  public int session() {
    return session;
  }

  @Override
  public FrameKind kind() {
    return frame.kind();
  }

  @Override
  public int source() {
    return frame.source();
  }

  @Override
  public int target() {
    return frame.target();
  }

  @Override
  public long pushSequence() {
    return frame.pushSequence();
  }

  @Override
  public long sourceVersion() {
    return frame.sourceVersion();
  }

  @Override
  public double capacityIntegral() {
    return frame.capacityIntegral();
  }

  @Override
  public boolean carriesVersions() {
    return frame.carriesVersions();
  }

  @Override
  public int offset() {
    return frame.offset();
  }

  @Override
  public int length() {
    return frame.length();
  }

  @Override
  public long version(int index) {
    return frame.version(index);
  }

  @Override
  public ParameterView parameters() {
    return frame.parameters();
  }

  @Override
  public void close() {
    payload.close();
  }
}

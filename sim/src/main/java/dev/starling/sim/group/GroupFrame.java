package dev.starling.sim.group;

import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.message.ReusedFrame;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.wire.FrameWriter;

/** A copy of one frame on its way between two simulated members. Pooled by the network. */
final class GroupFrame extends ReusedFrame implements AutoCloseable {
  /** The most words of a frame. As on a real link, frames end inside the mirror's blocks. */
  static final int MAX_LENGTH = 3_000;

  private final ParameterVector payload = ParameterVector.allocate(MAX_LENGTH);
  private final long[] versions = new long[ExternalLearner.SLOTS];
  private final ParameterView view = new ParameterView();

  /**
   * Becomes a copy of a frame, and returns its bytes on the wire.
   *
   * @param from distinguishes the sender's frames from those of all other nodes
   */
  int fill(int from, ExchangeFrame original) {
    session = from;
    copyHeader(original);
    kind = original.kind();
    offset = original.offset();
    length = original.length();
    if (original.carriesVersions()) {
      System.arraycopy(original.allVersions(), 0, versions, 0, versions.length);

      return FrameWriter.versionFrameBytes(length);
    }
    payload.copyFrom(0, original.parameters());
    view.wrap(payload, 0, length);
    return FrameWriter.parameterFrameBytes(length);
  }

  @Override
  public long version(int index) {
    return versions[offset + index];
  }

  @Override
  public ParameterView parameters() {
    return view;
  }

  @Override
  public void close() {
    payload.close();
  }
}

package dev.starling.sim.group;

import dev.starling.algorithm.compress.SliceQuantizer;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.message.FrameView;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.wire.FrameWriter;

/** A copy of one frame on its way between two simulated members. Pooled by the network. */
final class GroupFrame implements FrameView, AutoCloseable {
  /** The most parameters of a frame. As on a real link, frames end inside the inbox's blocks. */
  static final int MAX_LENGTH = 3_000;

  private final ParameterVector payload = ParameterVector.allocate(MAX_LENGTH + 1);
  private final ParameterView view = new ParameterView();
  private Head head;
  private int offset;

  /** The number of parameters; 0 in the frame of versions. */
  private int count;

  /** The payload's length while it is quantized; otherwise 0. */
  private int words;

  /** The fields that all frames of a transfer share. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Head(int session, int source, int target, long sequence, long[] versions) {}

  /** Becomes the frame of versions, and returns its bytes on the wire. */
  int fillVersions(Head of) {
    head = of;
    offset = 0;
    count = 0;
    words = 0;
    return FrameWriter.versionFrameBytes(length());
  }

  /** Copies a slice of θ, and returns the frame's bytes on the wire. */
  int fillParameters(Head of, ParameterVector theta, int from, int bits, SliceQuantizer quantizer) {
    head = of;
    offset = from;
    count = Math.min(MAX_LENGTH, theta.length() - from);
    if (bits == Float.SIZE) {
      words = 0;
      payload.copyFrom(0, view.wrap(theta, from, count));
      view.wrap(payload, 0, count);
      return FrameWriter.parameterFrameBytes(count);
    }
    words = SliceQuantizer.words(count, bits);
    quantizer.encode(theta, from, count, bits, view.wrap(payload, 0, words));
    return FrameWriter.parameterFrameBytes(words);
  }

  /** Decodes quantized parameters against the receiver's model, into {@code scratch}. */
  void decode(ExternalLearner receiver, SliceQuantizer quantizer, ParameterVector scratch) {
    if (words > 0) {
      ParameterVector own = receiver.state().isActive() ? receiver.parameters() : null;
      quantizer.decode(view, own, offset, scratch);
      view.wrap(scratch, 0, count);
    }
  }

  @Override
  public int session() {
    return head.session();
  }

  @Override
  public int source() {
    return head.source();
  }

  @Override
  public int target() {
    return head.target();
  }

  @Override
  public long pushSequence() {
    return head.sequence();
  }

  @Override
  public long sourceVersion() {
    return head.versions()[head.source()];
  }

  @Override
  public double capacityIntegral() {
    return 0;
  }

  @Override
  public boolean carriesVersions() {
    return count == 0;
  }

  @Override
  public int offset() {
    return offset;
  }

  @Override
  public int length() {
    return carriesVersions() ? head.versions().length : count;
  }

  @Override
  public long version(int index) {
    return head.versions()[index];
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

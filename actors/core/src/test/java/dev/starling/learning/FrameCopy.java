package dev.starling.learning;

import dev.starling.learning.message.FrameKind;
import dev.starling.params.ParameterVector;

/** A frame with contents of its own. */
final class FrameCopy {
  private final TestFrame frame;
  private final float[] parameters;
  private final long[] versions;

  FrameCopy(TestFrame original) {
    frame = original.header();
    FrameKind.Payload payload = frame.kind().payload();
    int end = frame.offset() + frame.length();
    parameters = payload == FrameKind.Payload.PARAMETERS ? new float[end] : null;
    versions = payload == FrameKind.Payload.VERSIONS ? new long[end] : null;
    for (int i = 0; i < frame.length(); i++) {
      if (parameters != null) {
        parameters[frame.offset() + i] = original.parameters().get(i);
      } else if (versions != null) {
        versions[frame.offset() + i] = original.version(i);
      }
    }
  }

  /** The frame, its parameters in {@code memory}. */
  TestFrame in(ParameterVector memory) {
    FrameKind kind = frame.kind();
    if (parameters != null) {
      memory.copyFrom(0, parameters, 0, parameters.length);
      return frame.parameters(memory, frame.offset(), frame.length()).as(kind);
    }
    return versions == null
        ? frame
        : frame.versions(versions, frame.offset(), frame.length()).as(kind);
  }
}

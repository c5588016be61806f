package dev.starling.sim;

import dev.starling.learning.message.FrameKind;
import dev.starling.wire.FrameWriter;

/**
 * The fragmentation of messages into frames: head, then versions, then parameters. Each frame has a
 * wire header and a payload no larger than {@code frameParameters} float32 values. Immutable.
 */
final class FrameCut {
  private final int versions;
  private final int versionsPerFrame;
  private final int versionFrames;
  private final int parameters;
  private final int parametersPerFrame;

  /**
   * Creates the layout.
   *
   * @param versions columns of a version vector
   * @param parameters length of θ
   * @param frameParameters 0 for one frame of versions and one of parameters
   */
  FrameCut(int versions, int parameters, int frameParameters) {
    this.versions = versions;
    this.parameters = parameters;
    versionsPerFrame = frameParameters == 0 ? versions : Math.min(versions, frameParameters / 2);
    versionFrames = pieces(versions, versionsPerFrame);
    parametersPerFrame = frameParameters == 0 ? parameters : Math.min(parameters, frameParameters);
  }

  int versions() {
    return versions;
  }

  int parameters() {
    return parameters;
  }

  /** Returns whether all versions fit into one frame, and all parameters into another. */
  boolean isUncut() {
    return versionFrames == 1 && parametersPerFrame == parameters;
  }

  /** Returns the bytes of the two frames of a push; requires {@link #isUncut()}. */
  long uncutPushBytes(int pushed) {
    return (long) FrameWriter.versionFrameBytes(versions) + FrameWriter.parameterFrameBytes(pushed);
  }

  /** Returns the number of frames of a message, at least 1. */
  int frames(SentMessage peerMessage) {
    int sent = peerMessage.endParameter - peerMessage.firstParameter;
    return beforeParameters(peerMessage) + pieces(sent, parametersPerFrame);
  }

  FrameKind kind(SentMessage peerMessage, int frame) {
    if (frame >= beforeParameters(peerMessage)) {
      return peerMessage.parametersKind;
    }
    return frame < heads(peerMessage) ? peerMessage.headKind : peerMessage.versionsKind;
  }

  /** Returns the first column or parameter of a frame. */
  int offset(SentMessage peerMessage, int frame) {
    int parameterFrame = frame - beforeParameters(peerMessage);
    if (parameterFrame >= 0) {
      return peerMessage.firstParameter + parameterFrame * parametersPerFrame;
    }
    return frame < heads(peerMessage) ? 0 : (frame - heads(peerMessage)) * versionsPerFrame;
  }

  /** Returns the number of columns, parameters or values in a frame. */
  int length(SentMessage peerMessage, int frame) {
    if (frame >= beforeParameters(peerMessage)) {
      return Math.min(parametersPerFrame, peerMessage.endParameter - offset(peerMessage, frame));
    }
    return frame < heads(peerMessage)
        ? 1
        : Math.min(versionsPerFrame, versions - offset(peerMessage, frame));
  }

  /** Returns the size of a frame, including its header. */
  int bytes(SentMessage peerMessage, int frame) {
    if (frame >= beforeParameters(peerMessage)) {
      return FrameWriter.parameterFrameBytes(length(peerMessage, frame));
    }
    return frame < heads(peerMessage)
        ? FrameWriter.valueFrameBytes()
        : FrameWriter.versionFrameBytes(length(peerMessage, frame));
  }

  /** Returns the size of all frames of a message. */
  long bytes(SentMessage peerMessage) {
    long sum = 0;
    for (int frame = frames(peerMessage) - 1; frame >= 0; frame--) {
      sum += bytes(peerMessage, frame);
    }
    return sum;
  }

  private int beforeParameters(SentMessage peerMessage) {
    return heads(peerMessage) + (peerMessage.versionsKind == null ? 0 : versionFrames);
  }

  /** Divides and rounds up, avoiding the division in the common case of one piece. */
  private static int pieces(int all, int most) {
    return all <= most ? Math.min(all, 1) : (all + most - 1) / most;
  }

  private static int heads(SentMessage peerMessage) {
    return peerMessage.headKind == null ? 0 : 1;
  }
}

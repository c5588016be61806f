package dev.starling.sim;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.version.VersionVector;

/**
 * One copy of a delayed message. Each frame's payload is copied as it leaves, because the source
 * keeps training. Reused for many messages; used by one thread.
 */
final class MessageInFlight implements AutoCloseable {
  final SentMessage message = new SentMessage();
  final long[] versions;
  ParameterVector theta;

  /** Drawn once per copy; reordered frames take longer. */
  long latencyNs;

  /** Frames that have neither arrived nor been lost. */
  int framesPending;

  /** Whether any frame has reached the receiver. */
  boolean delivered;

  MessageInFlight(FrameCut cut) {
    versions = new long[cut.versions()];
    theta = ParameterVector.allocate(cut.parameters());
  }

  /**
   * Copies the header and the versions of a message that is about to leave.
   *
   * @param live the source of the versions if {@code captured} is null
   * @param captured versions by column; null if there are none, or if they are in {@code live}
   */
  void begin(SentMessage leaving, int frames, long latency, VersionVector live, long[] captured) {
    message.copy(leaving);
    latencyNs = latency;
    framesPending = frames;
    delivered = false;
    if (message.endParameter > theta.length()) {
      // A user's message may be longer than the model.
      theta.close();
      theta = ParameterVector.allocate(message.endParameter);
    }
    if (captured != null) {
      System.arraycopy(captured, 0, versions, 0, versions.length);
    } else if (message.versionsKind != null) {
      live.copyTo(versions);
    }
  }

  /** Copies the current values of a range of parameters. */
  void capture(ParameterVector from, int offset, int length) {
    Kernels.copy(from, offset, theta, offset, length);
  }

  @Override
  public void close() {
    theta.close();
  }
}

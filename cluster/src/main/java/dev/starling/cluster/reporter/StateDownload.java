package dev.starling.cluster.reporter;

import dev.starling.cluster.messages.ReporterMessage;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the state of a moving learner from its previous node, one part at a time. Used by one
 * thread.
 */
final class StateDownload {
  /** Small, so that heartbeats pass between two parts on a slow link. */
  static final int PART_BYTES = 1 << 17;

  private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);
  private static final Logger LOG = LoggerFactory.getLogger(StateDownload.class);

  private final IntConsumer request;
  private final NanoClock clock;
  private byte[] bytes;
  private int offset;
  private long askedNs;

  /**
   * Requests the first part.
   *
   * @param request asks the source for the part at an offset
   */
  StateDownload(IntConsumer request, NanoClock clock) {
    this.request = request;
    this.clock = clock;
    ask();
  }

  void retryIfSilent() {
    if (clock.nanoTime() - askedNs > RETRY_NS) {
      ask();
    }
  }

  /** Returns the whole state after its last part, or no bytes if the heap has no room for it. */
  Optional<byte[]> add(ReporterMessage.StatePart part) {
    if (part.offset() != offset) {
      return Optional.empty();
    }
    try {
      bytes = bytes == null ? new byte[part.totalBytes()] : bytes;
    } catch (OutOfMemoryError full) {
      LOG.warn(
          "learner {} moves without its state, whose {} bytes do not fit in the heap",
          part.learner(),
          part.totalBytes());
      return Optional.of(new byte[0]);
    }
    System.arraycopy(part.bytes(), 0, bytes, offset, part.bytes().length);
    offset += part.bytes().length;
    if (offset == bytes.length) {
      return Optional.of(bytes);
    }
    ask();
    return Optional.empty();
  }

  private void ask() {
    askedNs = clock.nanoTime();
    request.accept(offset);
  }
}

package dev.starling.sim;

import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2LongHashMap;

/**
 * Carries frames over streams that keep their order, as between the machines of a run and the
 * members of a group. The sender decides which frames are lost, and when each would arrive. Used by
 * one thread.
 */
public final class FrameStreams implements AutoCloseable {
  private final EventQueue events;
  private final Pool<Copy> copies = new Pool<>(Copy::new);
  private final Long2LongHashMap lastArrivalNs = new Long2LongHashMap(-1);

  public FrameStreams(EventQueue events) {
    this.events = events;
  }

  /**
   * Returns when the next item of a stream arrives: at {@code earliestNs}, or with the one before.
   */
  public long inOrder(long stream, long earliestNs) {
    long arrivalNs = Math.max(earliestNs, lastArrivalNs.get(stream));
    lastArrivalNs.put(stream, arrivalNs);
    return arrivalNs;
  }

  /** Copies a frame, and hands the copy to {@code receiver} at {@code arrivalNs}. */
  public void send(ExchangeFrame frame, long arrivalNs, Consumer<Copy> receiver) {
    Copy copy = copies.take();
    copy.capture(frame);
    copy.receiver = receiver;
    events.at(arrivalNs, copy);
  }

  @Override
  public void close() {
    copies.clear(Copy::free);
  }

  /** A copy of a frame on its way, which its receiver must release. */
  public final class Copy extends EventQueue.Event {
    private final ExchangeFrame frame = new ExchangeFrame();
    private final ParameterView view = new ParameterView();
    private long[] versions = {};
    private ParameterVector words;
    private Consumer<Copy> receiver;

    public ExchangeFrame frame() {
      return frame;
    }

    public void release() {
      copies.giveBack(this);
    }

    @Override
    void run() {
      receiver.accept(this);
    }

    private void capture(ExchangeFrame leaving) {
      frame.aimLike(leaving);
      int length = leaving.length();
      if (leaving.carriesVersions()) {
        if (versions.length < leaving.offset() + length) {
          versions = new long[leaving.offset() + length];
        }
        leaving.copyVersions(versions, leaving.offset());
        frame.carry(leaving.kind(), versions, leaving.offset(), length);
        return;
      }
      if (words == null || words.length() < length) {
        free();
        words = ParameterVector.allocate(length);
      }
      words.copyFrom(0, leaving.parameters());
      frame.carry(leaving.kind(), leaving.offset(), view.wrap(words, 0, length));
    }

    private void free() {
      CloseHelper.close(words);
    }
  }
}

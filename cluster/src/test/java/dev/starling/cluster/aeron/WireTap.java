package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Somebody between two machines who hears what goes to the first lane of one of them, and sends
 * there what he likes.
 */
public final class WireTap implements AutoCloseable {
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
  private static final int MAX_FRAGMENTS = 16;

  private final Aeron aeron;
  private final String channel;
  private final int stream;
  private final ExclusivePublication own;
  private final Runnable meanwhile;

  /**
   * @param sending driver of a machine that sends to {@code target}
   * @param meanwhile what the machines do, which have no threads
   */
  public WireTap(NodeDriver sending, Route target, Runnable meanwhile) {
    this.meanwhile = meanwhile;
    aeron =
        Aeron.connect(
            new Aeron.Context()
                .epochClock(DriverClock.INSTANCE)
                .aeronDirectoryName(sending.directory()));
    channel = target.listeningChannel();
    stream = target.streamOf(0);
    own = aeron.addExclusivePublication(channel, stream);
  }

  /** The next so many frames. */
  public List<byte[]> record(int frames) {
    List<byte[]> heard = new ArrayList<>();
    try (Subscription spy = aeron.addSubscription("aeron-spy:" + channel, stream)) {
      await(() -> {
        spy.poll(
            (buffer, offset, length, header) -> {
              byte[] frame = new byte[length];
              buffer.getBytes(offset, frame);
              if (header.sessionId() != own.sessionId() && heard.size() < frames) {
                heard.add(frame);
              }
            },
            MAX_FRAGMENTS);
        return heard.size() == frames;
      });
    }
    return heard;
  }

  public void send(List<byte[]> frames) {
    for (byte[] frame : frames) {
      await(() -> {
        long result = own.offer(new UnsafeBuffer(frame));
        assertThat(result).isNotIn(Publication.CLOSED, Publication.MAX_POSITION_EXCEEDED);
        return result > 0;
      });
    }
  }

  /** Lets the machines work until something is so. */
  public void await(BooleanSupplier isSo) {
    YieldingIdleStrategy idle = new YieldingIdleStrategy();
    long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + TIMEOUT_NS;
    while (!isSo.getAsBoolean()) {
      assertThat(SystemNanoClock.INSTANCE.nanoTime()).isLessThan(deadlineNs);
      meanwhile.run();
      idle.idle();
    }
  }

  @Override
  public void close() {
    CloseHelper.close(aeron);
  }
}

package dev.starling.ops.bench.child;

import dev.starling.cluster.aeron.DriverClock;
import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.Header;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Upper bound for model transfer: one of two JVMs whose single thread only claims, copies and
 * commits frames, and polls, checks for finite values and mixes them. Uses one of Starling's own
 * media drivers.
 *
 * <pre>
 * go SECONDS   warms up for a tenth of SECONDS, then measures; replies with the model bytes
 *              received per second
 * </pre>
 */
public final class BareChild {
  /** Maximum number of frames sent or polled before switching to the other direction. */
  private static final int BURST = 8;

  private static final int HEADER_BYTES = 8;
  private static final long MAX_PARK_NS = 100_000;
  private static final float BOUND = 1e30f;
  private static final float WEIGHT = 0.5f;
  private static final double WARMUP = 0.1;

  private final ParameterVector theta;
  private final ExclusivePublication publication;
  private final Subscription subscription;
  private final BufferClaim claim = new BufferClaim();
  private final UnsafeBuffer source = new UnsafeBuffer(0, 0);
  private final ParameterView received = new ParameterView();
  private final int perFrame;
  private int sent;
  private long receivedBytes;
  private long refused;

  private BareChild(ParameterVector theta, ExclusivePublication publication, Subscription in) {
    this.theta = theta;
    this.publication = publication;
    subscription = in;
    perFrame = (publication.maxPayloadLength() - HEADER_BYTES) / Float.BYTES;
  }

  /**
   * Serves commands until standard input ends.
   *
   * @param arguments media driver directory, parameter count, channel and stream to send to,
   *     channel and stream to receive from
   */
  public static void main(String[] arguments) throws Exception {
    Aeron.Context context =
        new Aeron.Context().epochClock(DriverClock.INSTANCE).aeronDirectoryName(arguments[0]);
    try (Aeron aeron = Aeron.connect(context);
        ParameterVector theta = ParameterVector.allocate(Integer.parseInt(arguments[1]));
        Subscription in = aeron.addSubscription(arguments[4], Integer.parseInt(arguments[5]));
        ExclusivePublication out =
            aeron.addExclusivePublication(arguments[2], Integer.parseInt(arguments[3]))) {
      theta.fill(0.5f);
      Orders.take("ready", new BareChild(theta, out, in)::execute);
    }
  }

  private String execute(List<String> words) {
    double seconds = Double.parseDouble(words.get(1));
    work(seconds * WARMUP);
    double rate = work(seconds);
    if (refused > 0) {
      throw new IllegalStateException(refused + " frames were not finite");
    }
    return Double.toString(rate);
  }

  /** Returns the model bytes received per second. */
  private double work(double seconds) {
    IdleStrategy idle = new BackoffIdleStrategy(10, 0, 1_000, MAX_PARK_NS);
    return Stopwatch.rate(
        seconds,
        () -> {
          receivedBytes = 0;
          int work = 0;
          while (work < BURST && send()) {
            work++;
          }
          idle.idle(work + subscription.poll(this::mix, BURST));
          return receivedBytes;
        });
  }

  private boolean send() {
    int count = Math.min(perFrame, theta.length() - sent);
    if (publication.tryClaim(HEADER_BYTES + count * Float.BYTES, claim) < 0) {
      return false;
    }
    claim.buffer().putInt(claim.offset(), sent);
    source.wrap(theta.address() + (long) sent * Float.BYTES, count * Float.BYTES);
    claim.buffer().putBytes(claim.offset() + HEADER_BYTES, source, 0, count * Float.BYTES);
    claim.commit();
    sent = (sent + count) % theta.length();
    return true;
  }

  private void mix(DirectBuffer buffer, int offset, int length, Header header) {
    int count = (length - HEADER_BYTES) / Float.BYTES;
    received.wrap(buffer, offset + HEADER_BYTES, count);
    if (Kernels.isSane(received, BOUND)) {
      Kernels.mix(theta, buffer.getInt(offset), received, WEIGHT);
    } else {
      refused++;
    }
    receivedBytes += (long) count * Float.BYTES;
  }
}

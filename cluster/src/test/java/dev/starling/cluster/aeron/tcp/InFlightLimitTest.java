package dev.starling.cluster.aeron.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sender that always has data, before a link with an unlimited queue, in virtual time. */
class InFlightLimitTest {
  private static final long MS = 1_000_000;
  private static final int PACKET_BYTES = 16_384;

  private record Receipt(long bytes, long dueNs) {}

  @ParameterizedTest
  @CsvSource({"12.5e6, 0", "125e6, 1", "125e6, 20", "50e6, 80", "12.5e6, 300"})
  void shouldFillTheLinkButNotItsQueue(double bytesPerSecond, long roundTripMs) {
    InFlightLimit limit = new InFlightLimit();
    Queue<Receipt> receipts = new ArrayDeque<>();
    long written = 0;
    long writtenInWarmUp = 0;
    long linkFreeNs = 0;
    long longestQueueNs = 0;
    for (long nowNs = 0; nowNs < 20_000 * MS; nowNs += MS / 5) {
      while (!receipts.isEmpty() && receipts.peek().dueNs() <= nowNs) {
        limit.onReceipt(receipts.poll().bytes(), nowNs);
      }
      while (limit.hasRoom()) {
        limit.onWritten(PACKET_BYTES, nowNs);
        written += PACKET_BYTES;
        linkFreeNs = Math.max(linkFreeNs, nowNs) + (long) (PACKET_BYTES * 1e9 / bytesPerSecond);
        receipts.add(new Receipt(written, linkFreeNs + roundTripMs * MS));
      }
      limit.onRefused(nowNs);
      if (nowNs < 10_000 * MS) {
        writtenInWarmUp = written;
      } else {
        longestQueueNs = Math.max(longestQueueNs, linkFreeNs - nowNs);
      }
    }
    assertThat((written - writtenInWarmUp) / 10.0).isGreaterThan(0.95 * bytesPerSecond);
    assertThat(longestQueueNs / MS).isLessThan(2 * roundTripMs + 25);
  }
}

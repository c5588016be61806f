package dev.starling.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.version.Origins;
import dev.starling.version.VersionVector;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two nodes with unrelated clocks host one learner each. Both learners make an update every 20 ms
 * and always lack exactly one update of the other, so the true staleness is 1.
 */
class GridOffsetTest {
  private static final long MS = 1_000_000;
  private static final long UPDATE_MS = 20;
  private static final long MESSAGE_MS = 250;
  private static final long FIRST_MEASURED_ROW = 100;
  private static final Origins ORIGINS = Origins.of(2, 2, 1, 0);

  // 500 ppm is the most by which NTP slews a clock.
  @ParameterizedTest(name = "starts {0} ms late, clock rate {1}")
  @CsvSource({"0, 1", "140, 1", "900, 1", "0, 0.9995", "0, 1.0005"})
  void shouldMeasureTheTrueStalenessIfANodeStartsLateOrItsClockDrifts(long lateMs, double rate) {
    Node first = new Node(0, 0, 7_000_000 * MS, 1);
    Node second = new Node(1, lateMs, -3_000 * MS, rate);

    for (long ms = 0; ms <= 60_000; ms++) {
      first.recordDueRows(ms);
      second.recordDueRows(ms);
      if (ms > lateMs && ms % MESSAGE_MS == 0) {
        long delayMs = ms / MESSAGE_MS % 3 * 40 + 1;
        first.deliver(second, ms, delayMs);
        second.deliver(first, ms, delayMs);
      }
    }

    for (Node node : List.of(first, second)) {
      assertThat(node.grid.part().sum().rows()).isGreaterThan(1_400);
      assertThat(node.grid.part().summary().mean()).isBetween(0.9, 1.1);
    }
  }

  private static final class Node {
    private final int learner;
    private final long startMs;
    private final long originNs;
    private final double rate;
    private final StalenessGrid grid;

    Node(int learner, long startMs, long originNs, double rate) {
      this.learner = learner;
      this.startMs = startMs;
      this.originNs = originNs;
      this.rate = rate;
      // An interval that does not divide the update time samples every phase of an update.
      grid = new StalenessGrid(2, ORIGINS, 19 * MS, clockNs(startMs));
      grid.expect(BitSet.valueOf(new long[] {0b11}), BitSet.valueOf(new long[] {1L << learner}));
      grid.measureFrom(FIRST_MEASURED_ROW);
    }

    long clockNs(long trueMs) {
      return originNs + (long) (rate * trueMs * MS);
    }

    void recordDueRows(long ms) {
      while (ms >= startMs && grid.nextNs() <= clockNs(ms)) {
        long own = 1 + ms / UPDATE_MS;
        VersionVector versions = new VersionVector(ORIGINS, learner, own);
        versions.raise(new long[] {own - 1, own - 1});
        grid.record(learner, grid.nextIndex(), versions, false);
      }
    }

    void deliver(Node receiver, long ms, long delayMs) {
      receiver.grid.catchUp(grid.elapsedNs(clockNs(ms - delayMs)), receiver.clockNs(ms));
      receiver.grid.recordOwn(grid.takeOwn());
    }
  }
}

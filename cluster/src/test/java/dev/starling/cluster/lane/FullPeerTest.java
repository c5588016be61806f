package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.SharedDriver;
import dev.starling.cluster.aeron.UdpPort;
import dev.starling.cluster.node.TestRun;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.run.RunDescription;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A lane whose learners push to another one that stands still. */
@Timeout(60)
class FullPeerTest {
  private static final long CYCLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final int CYCLES = 1_000;

  private static final int LEARNERS = 2;
  private static final RunDescription RUN = LaneRig.describe(LEARNERS, TestRun.paced(1), 100);

  @TempDir private Path drivers;

  @Test
  void shouldTurnToOthersWhenTheLaneOfAPeerTakesNothing() {
    Route here = route("here", "127.0.0.1", 1001);
    Route there = route("there", "127.0.0.2", 2001);
    SharedDriver driver =
        new SharedDriver(
            drivers,
            "full",
            here.host(),
            1,
            DataPlane.DEFAULT_UDP_MTU_BYTES,
            SystemNanoClock.INSTANCE);
    RunSecret secret = RunSecret.draw();
    try (FuzzedLane sending = new FuzzedLane(RUN, secret, driver, here);
        FuzzedLane still = new FuzzedLane(RUN, secret, driver, there)) {
      sending.pushTo(there);
      sending.learnerSlot();
      still.learnerSlot();
      DutyCycle duty = sending.newDutyCycle();
      // The driver connects in real time, and opens the stream's window only some time later.
      while (sending.totals().get(LearnerCounter.PUSHES_SENT) == 0) {
        cycle(sending, duty);
      }
      // A push that has begun waits until its stream is stuck, and the driver's timing decides how
      // many have begun when the stream fills. New learners therefore meet the full stream.
      CounterTotals totals;
      do {
        sending.learnerSlot();
        for (int cycle = 0; cycle < CYCLES; cycle++) {
          cycle(sending, duty);
        }
        totals = sending.totals();
      } while (totals.get(LaneCounter.FRAMES_SENT) > 0);
      assertThat(totals.get(LaneCounter.BACK_PRESSURED)).isPositive();
      assertThat(totals.get(LearnerCounter.PUSHES_NOT_CONNECTED)).isZero();
      assertThat(totals.get(LearnerCounter.PUSHES_ASKED))
          .as("one each, where they wait")
          .isGreaterThan(2 * LEARNERS);
    }
  }

  private static void cycle(FuzzedLane lane, DutyCycle duty) {
    lane.pass(CYCLE_NS);
    lane.cycle(duty);
  }

  private static Route route(String node, String host, int stream) {
    return new Route(node, host, "", UdpPort.choose(host, UdpPort.ANY), stream, 1);
  }
}

package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.SharedDriver;
import dev.starling.cluster.aeron.UdpPort;
import dev.starling.cluster.aeron.WireTap;
import dev.starling.cluster.node.TestRun;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.run.RunDescription;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lanes of two machines, with somebody between them who sends what was heard or made up. */
class SealedLanesTest {
  private static final int FRAMES = 20;
  private static final long CYCLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  /** Where the number of the sender begins in a sealed frame. */
  private static final int SENDER = 16;

  private static final RunDescription RUN = LaneRig.describe(2, TestRun.paced(1), 100);

  private final Route hereRoute = route("here", "127.0.0.1", 1001);
  private final Route thereRoute = route("there", "127.0.0.2", 2001);

  /** Uses separate streams, so that frames left by the earlier run are not counted. */
  private final Route formerHere = route("here", "127.0.0.1", 3001);

  private final Route formerThere = route("there", "127.0.0.2", 4001);

  @TempDir private Path drivers;

  private static Route route(String node, String host, int stream) {
    return new Route(node, host, "", UdpPort.choose(host, UdpPort.ANY), stream, 1);
  }

  @Test
  void shouldMixNothingThatSomebodyHasKeptOrMadeUp() {
    SharedDriver driver = driver();
    List<byte[]> former;
    try (Lanes before = new Lanes(driver, RUN.withId("former"), formerHere, formerThere);
        WireTap tap = new WireTap(driver, formerThere, before::cycle)) {
      former = tap.record(FRAMES);
    }
    try (Lanes lanes = new Lanes(driver, RUN, hereRoute, thereRoute);
        WireTap tap = new WireTap(driver, thereRoute, lanes::cycle);
        WireTap back = new WireTap(driver, hereRoute, lanes::cycle)) {
      List<byte[]> heard = tap.record(FRAMES);
      tap.await(() -> lanes.there.totals().get(LaneCounter.FRAMES_RECEIVED) >= FRAMES);
      tap.send(former);
      tap.send(heard);
      tap.send(heard.stream().map(SealedLanesTest::ofAnotherSender).toList());
      tap.send(List.of(new byte[1], new byte[200]));
      back.send(heard);
      tap.await(() -> lanes.there.totals().get(LaneCounter.DROPPED_UNSEALED) == 2);
      tap.await(() -> lanes.here.totals().get(LaneCounter.DROPPED_REFLECTED) == FRAMES);

      CounterTotals there = lanes.there.totals();
      assertThat(there.get(LaneCounter.DROPPED_FOREIGN)).isEqualTo(FRAMES);
      assertThat(there.get(LaneCounter.DROPPED_REPLAYED)).isEqualTo(FRAMES);
      assertThat(there.get(LaneCounter.DROPPED_FORGED)).isEqualTo(FRAMES);
      assertThat(there.get(LaneCounter.DROPPED_MISFIT))
          .as("of pushes that were disturbed")
          .isZero();
      assertThat(there.get(LearnerCounter.PUSHES_PARTIAL)).isZero();
      long mixed = there.get(LearnerCounter.PUSHES_MIXED);
      assertThat(mixed)
          .isPositive()
          .isLessThanOrEqualTo(lanes.here.totals().get(LearnerCounter.PUSHES_SENT));
      tap.await(() -> lanes.there.totals().get(LearnerCounter.PUSHES_MIXED) > mixed);
    }
  }

  private SharedDriver driver() {
    return new SharedDriver(
        drivers,
        "sealed",
        hereRoute.host(),
        1,
        DataPlane.DEFAULT_UDP_MTU_BYTES,
        SystemNanoClock.INSTANCE);
  }

  private static byte[] ofAnotherSender(byte[] sealed) {
    byte[] changed = sealed.clone();
    changed[SENDER] = (byte) (changed[SENDER] ^ 64);
    return changed;
  }

  /** A run whose learners push from each lane to the other alone. */
  private static final class Lanes implements AutoCloseable {
    private final FuzzedLane here;
    private final FuzzedLane there;
    private final DutyCycle hereCycle;
    private final DutyCycle thereCycle;

    Lanes(SharedDriver driver, RunDescription run, Route hereRoute, Route thereRoute) {
      RunSecret secret = RunSecret.draw();
      here = new FuzzedLane(run, secret, driver, hereRoute);
      there = new FuzzedLane(run, secret, driver, thereRoute);
      here.pushTo(thereRoute);
      there.pushTo(hereRoute);
      here.learnerSlot();
      there.learnerSlot();
      hereCycle = here.newDutyCycle();
      thereCycle = there.newDutyCycle();
    }

    void cycle() {
      here.pass(CYCLE_NS);
      here.cycle(hereCycle);
      there.pass(CYCLE_NS);
      there.cycle(thereCycle);
    }

    @Override
    public void close() {
      CloseHelper.closeAll(here, there);
    }
  }
}

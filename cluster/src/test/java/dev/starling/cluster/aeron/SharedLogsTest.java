package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FragmentHandler;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes with many lanes, each with a real driver process. */
@Timeout(120)
class SharedLogsTest {
  private static final int LANES = 9;
  private static final int FRAMES = 60;
  private static final int FRAME_BYTES = 2000;
  private static final LaneUse PUSHING = LaneUse.of(LANES);
  private static final LaneUse EXCHANGING = new LaneUse(LANES, LANES, 0, true);

  private final Queue<Throwable> faults = new ConcurrentLinkedQueue<>();
  private final AtomicInteger due = new AtomicInteger();
  @TempDir private Path parent;
  private DataPlane here;
  private DataPlane there;

  @BeforeEach
  void start() {
    here = plane("127.0.0.1");
    there = plane("127.0.0.2");
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(here, there);
  }

  @Test
  void shouldDeliverEachFrameOnceAndInOrderToItsLaneWhileAllLanesSend() throws Exception {
    assertThat(publications()).isEqualTo(LANES);
    assertThat(sendBetweenAllLanes(0, here)).isEqualTo(here.sentPosition());

    int node = connect(EXCHANGING);
    // A link may replace its first log while it connects, and that file lingers.
    await(() -> publications() == LANES + 1);
    sendBetweenAllLanes(node, there);

    sendBetweenAllLanes(connect(PUSHING), there);
  }

  @Test
  @Tag("long")
  void shouldKeepTheLogsForALikeRunAndFreeThemForAnother() {
    SendStream first = here.streamTo(connect(PUSHING), 0, 0);
    await(() -> publications() == 2 * LANES);
    assertThat(here.streamTo(connect(PUSHING), 0, 0)).isSameAs(first);

    connect(EXCHANGING);
    assertThat(first.isConnected()).isFalse();
    await(() -> publications() == LANES + 1);
  }

  /** Returns the route index of the other node. */
  private int connect(LaneUse use) {
    List<Route> routes = List.of(here.route(0).withUse(use), there.route(0).withUse(use));
    here.setRoutes(routes);
    await(here::isConnected);
    return here.addRoute(routes.get(1));
  }

  /** Returns the bytes that the lanes have counted. */
  private long sendBetweenAllLanes(int node, DataPlane receiver) throws Exception {
    due.set(LANES * LANES * FRAMES);
    ExecutorService threads = Executors.newFixedThreadPool(LANES);
    try {
      List<Callable<Long>> lanes =
          IntStream.range(0, LANES)
              .<Callable<Long>>mapToObj(lane -> () -> runLane(lane, node, receiver))
              .toList();
      long bytes = 0;
      for (Future<Long> lane : threads.invokeAll(lanes)) {
        bytes += lane.get();
      }
      assertThat(faults).isEmpty();
      return bytes;
    } finally {
      threads.shutdownNow();
    }
  }

  private long runLane(int lane, int node, DataPlane receiver) {
    int[] sent = new int[LANES];
    int[] received = new int[LANES];
    FragmentHandler handler =
        (buffer, offset, length, header) -> {
          assertThat(buffer.getInt(offset)).as("target").isEqualTo(lane);
          assertThat(buffer.getInt(offset + length - 4))
              .isEqualTo(received[buffer.getInt(offset + 4)]++);
        };
    BufferClaim claim = new BufferClaim();
    await(() -> {
      for (int target = 0; target < LANES; target++) {
        SendStream stream = here.streamTo(node, target, lane);
        while (sent[target] < FRAMES && stream.tryClaim(FRAME_BYTES, claim) > 0) {
          claim.buffer().putInt(claim.offset(), target);
          claim.buffer().putInt(claim.offset() + 4, lane);
          claim.buffer().putInt(claim.offset() + FRAME_BYTES - 4, sent[target]++);
          claim.commit();
        }
      }
      due.addAndGet(
          -receiver.pollIpc(lane, handler, FRAMES) - receiver.pollRemote(lane, handler, FRAMES));
      return due.get() == 0;
    });
    assertThat(received).containsOnly(FRAMES);
    return IntStream.range(0, LANES)
        .mapToLong(target -> here.streamTo(node, target, lane).position())
        .sum();
  }

  private void await(BooleanSupplier condition) {
    IdleStrategy idle = new SleepingMillisIdleStrategy(1);
    while (!condition.getAsBoolean()) {
      assertThat(faults).isEmpty();
      assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
      idle.idle();
    }
  }

  private int publications() {
    return Path.of(PlaneRig.driver(parent, "127.0.0.1").directory(), "publications")
        .toFile()
        .list()
        .length;
  }

  /** The space is small, so that the frames fill many terms. */
  private DataPlane plane(String host) {
    SharedDriver driver = PlaneRig.driver(parent, host);
    Route route =
        new Route(host, host, driver.key(), UdpPort.choose(host, UdpPort.ANY), 1, LANES, 80 << 20)
            .withTransport(TransportChoice.TCP);
    return new DataPlane(
        driver, route, DataPlane.DEFAULT_UDP_MTU_BYTES, SystemNanoClock.INSTANCE, faults::add);
  }
}

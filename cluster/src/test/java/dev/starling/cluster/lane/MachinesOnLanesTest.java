package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.SharedDriver;
import dev.starling.cluster.aeron.UdpPort;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.config.RunConfig;
import dev.starling.learning.Learner;
import dev.starling.measure.LaneCounter;
import dev.starling.params.ParameterVector;
import dev.starling.run.RunDescription;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The paired exchange over real streams, between a machine with two nodes and a machine with one.
 * No learner takes a step, so only moves and local pushes change the models.
 */
@Timeout(60)
class MachinesOnLanesTest {
  private static final long CYCLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  /** The node of each learner. */
  private static final int[] NODES = {0, 0, 1, 2, 2};

  private final List<Route> routes =
      List.of(
          route("a", "127.0.0.1", 1001),
          route("b", "127.0.0.1", 2001),
          route("c", "127.0.0.2", 3001));
  private final List<FuzzedLane> lanes = new ArrayList<>();
  private final List<DutyCycle> cycles = new ArrayList<>();

  @TempDir private Path drivers;

  @AfterEach
  void close() {
    CloseHelper.closeAll(lanes);
  }

  @Test
  void shouldBringEveryLearnerOfBothMachinesToTheMeanOfAllModels() {
    start("exchange", "exchange", "exchange");

    while (lanes.get(2).totals().get(LaneCounter.PUSHES_REMOTE) < 400) {
      cycle();
    }

    // Three learners began at 1, and two at 6. The mean of the machines would be 3.5. The sum is
    // not exact, because a local push that is under way lacks the latest move.
    for (int learner = 0; learner < NODES.length; learner++) {
      ParameterVector model = learner(learner).parameters();
      assertThat(model.get(0)).isCloseTo(3, within(0.1f));
      assertThat(model.get(model.length() - 1)).isCloseTo(3, within(0.1f));
    }
    // Models agree up to the spacing of the 8-bit grid, 3/127.
    assertThat(learner(3).parameters().get(0))
        .as("the other delegate")
        .isCloseTo(learner(0).parameters().get(0), within(3f / 127));
    assertThat(lanes.get(1).totals().get(LaneCounter.LINK_BYTES))
        .as("of a node without the delegate")
        .isZero();
  }

  @Test
  void shouldDropRequestsAndMovesInARunThatPushes() {
    start("exchange", "push", "exchange");
    while (lanes.get(1).totals().get(LaneCounter.DROPPED_MALFORMED) < 10) {
      cycle();
    }

    assertThat(learner(2).parameters().get(0)).isEqualTo(1);
  }

  private void start(String... betweenMachines) {
    SharedDriver driver =
        new SharedDriver(
            drivers,
            "machines",
            "127.0.0.1",
            1,
            DataPlane.DEFAULT_UDP_MTU_BYTES,
            SystemNanoClock.INSTANCE);
    RunSecret secret = RunSecret.draw();
    for (int node = 0; node < routes.size(); node++) {
      List<String> settings =
          List.of(
              "run.learners=5",
              "run.seed=1",
              "data.source=digits",
              "run.model=\"mlp:128\"",
              "gossip.between-machines=" + betweenMachines[node]);
      RunDescription run = RunConfig.load(Optional.empty(), settings).describe("machines");
      lanes.add(new FuzzedLane(run, secret, driver, routes.get(node)));
    }
    for (FuzzedLane lane : lanes) {
      lane.place(Arrays.stream(NODES).mapToObj(routes::get).toList());
      lane.learnerSlot();
      cycles.add(lane.newDutyCycle());
    }
    for (int learner = 0; learner < NODES.length; learner++) {
      learner(learner).parameters().fill(NODES[learner] < 2 ? 1 : 6);
    }
  }

  private void cycle() {
    for (int node = 0; node < lanes.size(); node++) {
      lanes.get(node).pass(CYCLE_NS);
      lanes.get(node).cycle(cycles.get(node));
      lanes.get(node).pollControl();
    }
  }

  private Learner learner(int learner) {
    return lanes.get(NODES[learner]).learner(learner);
  }

  private static Route route(String node, String host, int stream) {
    return new Route(node, host, "", UdpPort.choose(host, UdpPort.ANY), stream, 1);
  }
}

package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.Aeron;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Media drivers as processes of their own, which live, die and are cleaned up after. */
@Timeout(300)
@Tag("system")
class SharedDriverTest {
  private static final long TIMEOUT_SECONDS = 60;
  private static final String HERE = "127.0.0.1";
  private static final String THERE = "127.0.0.2";

  @TempDir Path parent;

  @AfterEach
  void endDrivers() {
    driversOf(parent).forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void shouldCarryFramesBetweenNodesOfOneMachine() throws Exception {
    try (PlaneRig rig = new PlaneRig(parent, HERE, HERE)) {
      rig.awaitBothWays(TIMEOUT_SECONDS);
      assertThat(directories()).hasSize(1);
      assertThat(rig.first.isConnectedTo(List.of(rig.firstRoute, rig.secondRoute))).isTrue();
      for (Path entry : entries()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(entry)))
            .as("the mode of %s", entry)
            .endsWith("------");
      }
    }
  }

  @Test
  void shouldNotConnectToTheDriverOfAnotherUser() throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "platform: chown needs root");
    SharedDriver driver = PlaneRig.driver(parent, HERE);
    driver.startEarly();
    Files.setAttribute(Path.of(driver.directory()), "unix:uid", 65_534);

    assertThatThrownBy(() -> driver.connect(new Aeron.Context()))
        .hasMessageContaining("it belongs to the user");
  }

  @Test
  void shouldCarryFramesBetweenMachines() throws Exception {
    try (PlaneRig rig = new PlaneRig(parent, HERE, THERE)) {
      rig.awaitBothWays(TIMEOUT_SECONDS);
      assertThat(directories()).hasSize(2);
    }
  }

  @Test
  void shouldCarryFramesBetweenContainersThatShareAnAddressAndNoDirectory() throws Exception {
    Path other = Files.createDirectory(parent.resolve("other"));
    try (PlaneRig rig =
        new PlaneRig(
            PlaneRig.driver(parent, HERE),
            HERE,
            PlaneRig.driver(other, HERE),
            HERE,
            DataPlane.DEFAULT_UDP_MTU_BYTES)) {
      rig.awaitBothWays(TIMEOUT_SECONDS);
      assertThat(rig.firstRoute.driver()).isNotEqualTo(rig.secondRoute.driver());
    }
  }

  @Test
  void shouldGoOnWithANewDriverWhenItsOwnIsKilled() {
    try (PlaneRig rig = new PlaneRig(parent, HERE, HERE)) {
      rig.awaitBothWays(TIMEOUT_SECONDS);
      ProcessHandle killed = driversOf(parent).get(0);
      assertThat(DriverLife.pidOf(directories().get(0))).hasValue(killed.pid());
      killed.destroyForcibly();
      killed.onExit().join();
      rig.await(
          () -> {
            rig.push(rig.first, 1);
            rig.push(rig.second, 1);
            return rig.first.outages() + rig.second.outages() >= 2;
          },
          TIMEOUT_SECONDS,
          "both see the outage");
      rig.awaitBothWays(TIMEOUT_SECONDS);
      assertThat(rig.first.outages()).isEqualTo(1);
      assertThat(rig.second.outages()).isEqualTo(1);
      assertThat(rig.first.outageNs()).isPositive();
      assertThat(driversOf(parent)).hasSize(1).doesNotContain(killed);
    }
  }

  /** systemd stops all processes of a service at once. */
  @Test
  void shouldGoOnWithANewDriverWhenItsOwnIsAskedToEnd() {
    try (PlaneRig rig = new PlaneRig(parent, HERE, HERE)) {
      rig.awaitBothWays(TIMEOUT_SECONDS);
      ProcessHandle asked = driversOf(parent).get(0);
      asked.destroy();
      asked.onExit().join();
      rig.await(
          () -> {
            rig.push(rig.first, 1);
            rig.push(rig.second, 1);
            return rig.first.outages() + rig.second.outages() >= 2;
          },
          TIMEOUT_SECONDS,
          "both see the outage");
      rig.awaitBothWays(TIMEOUT_SECONDS);
      assertThat(driversOf(parent)).hasSize(1).doesNotContain(asked);
    }
  }

  @Test
  void shouldEndTheDriverAfterItsLastClient() {
    ProcessHandle driver;
    try (PlaneRig rig = new PlaneRig(parent, HERE, HERE)) {
      rig.awaitBothWays(TIMEOUT_SECONDS);
      driver = driversOf(parent).get(0);
      rig.first.close();
      rig.awaitPush(rig.second, rig.secondRoute, rig.second, TIMEOUT_SECONDS);
      rig.second.close();
      rig.await(() -> !driver.isAlive(), TIMEOUT_SECONDS, "the driver ends");
      rig.await(() -> entries().isEmpty(), TIMEOUT_SECONDS, "all its files are gone");
    }
  }

  @Test
  void shouldStopOnlyItsOwnDriverAndLeaveNoFile() throws Exception {
    SharedDriver own = PlaneRig.driver(parent, HERE);
    own.startEarly();
    ProcessHandle process = driversOf(parent).get(0);
    SharedDriver other = PlaneRig.driver(parent, THERE);
    other.startEarly();

    own.stop();

    assertThat(entries())
        .isNotEmpty()
        .allMatch(entry -> entry.toString().startsWith(other.directory()));
    assertThat(process.onExit()).succeedsWithin(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    assertThat(other.isRunning()).isTrue();
  }

  @Test
  void shouldLeaveNoProcessAfterAnInterruptedStart() throws Exception {
    SharedDriver driver = PlaneRig.driver(parent, HERE);
    Set<ProcessHandle> before = ProcessHandle.current().children().collect(Collectors.toSet());

    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(driver::startEarly).hasMessageContaining("start of a media driver was");
    } finally {
      Thread.interrupted();
    }

    assertThat(ProcessHandle.current().children()).isSubsetOf(before);
  }

  @Test
  void shouldLeaveNoFileAfterStoppingADriverThatIsNotRunning() {
    PlaneRig.driver(parent, HERE).stop();

    assertThat(entries()).isEmpty();
  }

  @Test
  void shouldStartOneDriverForTwoNodesThatNeedItAtOnce() {
    PlaneRig[] rigs = new PlaneRig[2];
    CompletableFuture.allOf(
            CompletableFuture.runAsync(
                () -> rigs[0] = new PlaneRig(parent, HERE, HERE),
                Thread.ofPlatform().daemon()::start),
            CompletableFuture.runAsync(
                () -> rigs[1] = new PlaneRig(parent, HERE, HERE),
                Thread.ofPlatform().daemon()::start))
        .join();
    assertThat(driversOf(parent)).hasSize(1);
    rigs[0].close();
    rigs[1].close();
  }

  @Test
  void shouldRemoveWhatAKilledDriverLeft() {
    PlaneRig before = new PlaneRig(parent, THERE, THERE);
    before.awaitBothWays(TIMEOUT_SECONDS);
    Path directory = DriverDirectory.ofHost(parent, "rig", THERE);
    // As long as somebody has its lock the driver does not end by itself, and clean up.
    try (DriverLock lock =
        DriverLock.tryTake(DriverDirectory.beside(directory, DriverDirectory.LOCK_SUFFIX))) {
      assertThat(lock).isNotNull();
      before.close();
      List<ProcessHandle> drivers = driversOf(parent);
      drivers.forEach(ProcessHandle::destroyForcibly);
      drivers.forEach(driver -> driver.onExit().join());
    }
    assertThat(directories()).singleElement().asString().contains(THERE);
    try (PlaneRig rig = new PlaneRig(parent, HERE, HERE)) {
      rig.await(
          () -> {
            DriverDirectory.removeLeftovers(parent);
            return directories().size() == 1;
          },
          TIMEOUT_SECONDS,
          "the leftover goes");
      assertThat(directories()).singleElement().asString().contains(HERE);
    }
  }

  @Test
  void shouldSayThatTheDirectoryIsTooSmall() {
    SharedDriver driver =
        new SharedDriver(
            parent,
            "rig",
            HERE,
            1 << 24,
            DataPlane.DEFAULT_UDP_MTU_BYTES,
            SystemNanoClock.INSTANCE);
    Route route = Route.local("node", HERE, 1, 1);
    assertThatThrownBy(() -> planeOf(driver, route))
        .isInstanceOf(DataPlaneException.class)
        .hasMessageContaining("MiB free, and 16777216 lanes need at least")
        .hasMessageContaining("aeron.directory");
  }

  @Test
  void shouldStartInADirectoryGivenByARelativePath() {
    Path relative = Path.of("").toAbsolutePath().relativize(parent);
    try (PlaneRig rig = new PlaneRig(relative, HERE, HERE)) {
      rig.awaitBothWays(TIMEOUT_SECONDS);
      assertThat(directories()).hasSize(1);
    } finally {
      driversOf(relative).forEach(ProcessHandle::destroyForcibly);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {HERE, THERE})
  void shouldSendManyTermsOfFullFramesToANodeWithRoomForTheShortestTermsOnly(String host) {
    try (PlaneRig rig = new PlaneRig(parent, HERE, host, UdpMtu.MAX_BYTES)) {
      Route roomy = rig.secondRoute;
      long tightBytes = TransportBudget.minimumBytes(9);
      Route tight =
          new Route("tight", host, roomy.driver(), roomy.port(), roomy.streamBase(), 1, tightBytes);
      rig.first.setRoutes(List.of(tight));
      int node = rig.first.addRoute(tight);
      SendStream stream = rig.first.streamTo(node, 0, 0);
      assertThat(stream.maxPayloadLength()).isEqualTo(8192 - DataHeaderFlyweight.HEADER_LENGTH);

      // 4 MB: 64 terms.
      int frames = 512;
      int[] sent = {0};
      int[] received = {0};
      rig.awaitBusily(
          () -> {
            if (sent[0] < frames && rig.push(rig.first, node, stream.maxPayloadLength())) {
              sent[0]++;
            }
            received[0] += rig.poll(rig.second);
            return received[0] == frames;
          },
          TIMEOUT_SECONDS,
          "all frames arrive");
    }
  }

  @Test
  void shouldSayThatAPortIsTaken() throws IOException {
    try (DatagramSocket socket =
        new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
      assertThatThrownBy(() -> UdpPort.choose(HERE, socket.getLocalPort()))
          .isInstanceOf(DataPlaneException.class)
          .hasMessage(
              "UDP port %d of %s is in use: choose another cluster.data-port, or 0"
                  + " for any free port",
              socket.getLocalPort(), HERE);
    }
  }

  @Test
  void shouldSayThatAPortWasTakenBeforeItCouldBeUsed() throws IOException {
    try (DatagramSocket socket =
        new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
      Route route = new Route("node", HERE, "", socket.getLocalPort(), 1, 1);
      assertThatThrownBy(() -> planeOf(PlaneRig.driver(parent, HERE), route))
          .isInstanceOf(DataPlaneException.class)
          .hasMessage(
              "UDP port %d of %s is in use: choose another cluster.data-port, or 0"
                  + " for any free port",
              socket.getLocalPort(), HERE);
    }
  }

  @Test
  void shouldNotWaitForAReceiverThatStandsStill() {
    try (PlaneRig rig = new PlaneRig(parent, HERE, HERE)) {
      rig.awaitBothWays(TIMEOUT_SECONDS);
      int node = rig.first.addRoute(rig.secondRoute);
      SendStream stream = rig.first.streamTo(node, 0, 0);
      rig.await(
          () -> {
            rig.push(rig.first, node, NodeDriver.MAX_PAYLOAD_BYTES);
            return stream.isStuck();
          },
          TIMEOUT_SECONDS,
          "the stream counts as stuck");
      assertThat(stream.isConnected()).isFalse();
      assertThat(rig.first.isConnected()).as("Aeron still waits for it").isTrue();
      rig.await(
          () -> {
            rig.poll(rig.second);
            return rig.push(rig.first, node);
          },
          TIMEOUT_SECONDS,
          "the stream takes messages again");
      assertThat(stream.isStuck()).isFalse();
    }
  }

  @Test
  void shouldKeepTheIndexOfANodeThatLeavesAndComesBack() {
    try (PlaneRig rig = new PlaneRig(parent, HERE, HERE)) {
      rig.awaitBothWays(TIMEOUT_SECONDS);
      int node = rig.first.addRoute(rig.secondRoute);
      SendStream before = rig.first.streamTo(node, 0, 0);
      rig.first.setRoutes(List.of());
      assertThat(rig.first.streamTo(node, 0, 0)).isNull();
      assertThat(before.isConnected()).isFalse();
      assertThat(rig.first.isConnectedTo(List.of(rig.firstRoute))).isTrue();
      assertThat(rig.first.isConnectedTo(List.of(rig.secondRoute))).isFalse();
      rig.first.setRoutes(List.of(rig.firstRoute, rig.secondRoute));
      assertThat(rig.first.addRoute(rig.secondRoute)).isEqualTo(node);
      rig.awaitPush(rig.first, rig.secondRoute, rig.second, TIMEOUT_SECONDS);
    }
  }

  private static DataPlane planeOf(SharedDriver driver, Route route) {
    return new DataPlane(
        driver, route, DataPlane.DEFAULT_UDP_MTU_BYTES, SystemNanoClock.INSTANCE, fault -> {});
  }

  private List<Path> directories() {
    return entries().stream().filter(Files::isDirectory).toList();
  }

  private List<Path> entries() {
    try (Stream<Path> entries = Files.list(parent)) {
      return entries.toList();
    } catch (IOException fault) {
      throw new IllegalStateException(fault);
    }
  }

  static List<ProcessHandle> driversOf(Path parent) {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains(parent.toString()))
        .toList();
  }
}

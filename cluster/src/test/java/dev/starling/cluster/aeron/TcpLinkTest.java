package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.aeron.tcp.Ping;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FragmentHandler;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Numbered frames between two driver processes, through a relay that can break the connection. */
@Timeout(300)
class TcpLinkTest {
  private static final long TIMEOUT_SECONDS = 90;
  private static final long SEED = 47;

  @TempDir static Path parent;
  private static PlaneRig rig;

  private final Random random = new Random(SEED);
  private final BufferClaim claim = new BufferClaim();
  private TcpRelay relay;
  private int node;
  private long sent;
  private long received;

  /** Each frame has its number at both ends. */
  private final FragmentHandler checker =
      (buffer, offset, length, header) -> {
        if (length > PlaneRig.MESSAGE_BYTES) {
          assertThat(buffer.getLong(offset)).as("seed %d", SEED).isEqualTo(received);
          assertThat(buffer.getLong(offset + length - Long.BYTES)).isEqualTo(received++);
        }
      };

  @BeforeAll
  static void startDrivers() {
    rig = new PlaneRig(parent, "127.0.0.1", "127.0.0.2");
  }

  @AfterAll
  static void stopDrivers() {
    rig.close();
    SharedDriverTest.driversOf(parent).forEach(ProcessHandle::destroyForcibly);
  }

  @BeforeEach
  void connectThroughTheRelay() throws IOException {
    relay = new TcpRelay(rig.secondRoute);
    rig.first.setRoutes(List.of(relay.route()));
    node = rig.first.addRoute(relay.route());
    await(LinkTransport.TCP);
  }

  @AfterEach
  void closeRelay() throws IOException {
    relay.close();
  }

  @Test
  void shouldLoseNothingAndKeepTheOrderWhenConnectionsAreReset() {
    for (int resets = 0; resets < 10; resets++) {
      sendUntil(sent + 100 + random.nextInt(200));
      relay.reset();
    }
    awaitAll();
    assertThat(link().transport()).isEqualTo(LinkTransport.TCP);
    assertThat(link().roundTripNs()).isPositive();
  }

  @Test
  void shouldCarryOnBesideGarbageHalfFramesAndIdleConnections() throws IOException {
    Route target = rig.secondRoute;
    List<Socket> strangers = new ArrayList<>();
    try {
      for (int i = 0; i < 300; i++) {
        strangers.add(new Socket(target.host(), target.tcpPort()));
        if (i % 3 == 0) {
          strangers.get(i).getOutputStream().write(garbage());
        }
        sendUntil(sent + 2);
      }
      awaitAll();
      assertThat(Ping.overTcp(target.host(), target.tcpPort(), 1408, SystemNanoClock.INSTANCE))
          .isPresent();
      assertThat(link().silences()).isZero();
    } finally {
      CloseHelper.quietCloseAll(strangers);
    }
  }

  /**
   * Random bytes; or a hello, a packet of any of Aeron's types with random fields, and half a
   * record.
   */
  private byte[] garbage() {
    byte[] bytes = new byte[4000];
    random.nextBytes(bytes);
    if (random.nextInt(4) > 0) {
      int length = 28 + random.nextInt(100);
      ByteBuffer.wrap(bytes)
          .order(ByteOrder.LITTLE_ENDIAN)
          .put("STARTCP1".getBytes(StandardCharsets.US_ASCII))
          .putLong(16, length)
          .put(24 + 4, (byte) 0)
          .putShort(24 + 6, (short) random.nextInt(8))
          .putLong(24 + length, 65_504);
    }
    return bytes;
  }

  @Test
  @Tag("system")
  void shouldReportASilenceUseUdpMeanwhileAndReturnToTcp() {
    relay.refuse(true);
    rig.await(
        () -> {
          rig.push(rig.first, node);
          rig.poll(rig.second);
          return link().transport() == LinkTransport.UDP && !link().isSilent();
        },
        TIMEOUT_SECONDS,
        "the link works over UDP");
    assertThat(link().silences()).isEqualTo(1);
    assertThat(link().silentNs()).isGreaterThanOrEqualTo(LinkMonitor.BROKEN_NS);
    sendUntil(1000);
    awaitAll();

    SendStream overUdp = rig.first.streamTo(node, 0, 0);
    relay.refuse(false);
    await(LinkTransport.TCP);
    // A message in progress finishes on the stream on which it began.
    rig.await(() -> send(overUdp), TIMEOUT_SECONDS, "the old stream takes a frame");
    awaitAll();
    sendUntil(sent + 100);
    awaitAll();
    assertThat(link().silences()).isEqualTo(1);
  }

  @Test
  @Tag("long")
  void shouldReceiveFromEightPeers() {
    List<DataPlane> peers = new ArrayList<>();
    try {
      for (int i = 0; i < 8; i++) {
        String host = "127.0.0." + (10 + i);
        SharedDriver driver = PlaneRig.driver(parent, host);
        peers.add(
            rig.plane(
                driver,
                PlaneRig.route("peer" + i, host, driver, 3000),
                DataPlane.DEFAULT_UDP_MTU_BYTES));
        peers.get(i).addRoute(rig.secondRoute);
        rig.second.addRoute(peers.get(i).route(0));
      }
      rig.await(rig.second::isConnected, TIMEOUT_SECONDS, "the streams to all peers are open");
      for (DataPlane peer : peers) {
        rig.await(
            () -> peer.isConnected() && peer.links().get(0).transport() == LinkTransport.TCP,
            TIMEOUT_SECONDS,
            "a peer uses TCP");
        rig.await(() -> send(peer.streamTo(1, 0, 0)), TIMEOUT_SECONDS, "a peer sends");
        awaitAll();
        rig.awaitPush(rig.second, peer.route(0), peer, TIMEOUT_SECONDS);
      }
      assertThat(received).isEqualTo(8);
    } finally {
      rig.second.setRoutes(List.of());
      CloseHelper.closeAll(peers);
    }
  }

  private LinkStatus link() {
    return rig.first.links().get(0);
  }

  private void await(LinkTransport transport) {
    rig.await(
        () -> link().transport() == transport && rig.first.isConnected(),
        TIMEOUT_SECONDS,
        "the link uses " + transport);
  }

  private boolean send(SendStream stream) {
    int least = PlaneRig.MESSAGE_BYTES + Long.BYTES;
    int bytes = least + random.nextInt(stream.maxPayloadLength() - least + 1);
    if (stream.tryClaim(bytes, claim) <= 0) {
      return false;
    }
    claim.buffer().putLong(claim.offset(), sent);
    claim.buffer().putLong(claim.offset() + bytes - Long.BYTES, sent++);
    claim.commit();
    return true;
  }

  private void sendUntil(long frames) {
    rig.awaitBusily(
        () -> {
          send(rig.first.streamTo(node, 0, 0));
          rig.second.pollRemote(0, checker, 64);
          return sent >= frames;
        },
        TIMEOUT_SECONDS,
        frames + " frames are sent");
  }

  private void awaitAll() {
    rig.await(
        () -> {
          rig.second.pollRemote(0, checker, 64);
          return received == sent;
        },
        TIMEOUT_SECONDS,
        "all frames arrive");
    assertThat(rig.fault).hasNullValue();
  }
}

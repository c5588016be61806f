package dev.starling.cluster.aeron.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A data port on loopback, with the test as the driver's thread and a clock of its own. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TcpListenerTest {
  private final CachedNanoClock clock = new CachedNanoClock();
  private final List<InetSocketAddress> sources = new ArrayList<>();
  private final List<SocketChannel> clients = new ArrayList<>();
  private TcpPoller poller;
  private InetSocketAddress address;
  private TcpListener listener;

  /** Begins with the port taken, so that every test also shows that the listener binds it later. */
  @BeforeEach
  void listen() throws IOException {
    poller = new TcpPoller(clock);
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = (InetSocketAddress) other.getLocalSocketAddress();
      listener = new TcpListener(address, poller, (packet, source) -> sources.add(source));
    }
    clock.advance(TimeUnit.SECONDS.toNanos(1));
    poller.poll();
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(clients);
    CloseHelper.closeAll(listener, poller);
  }

  @Test
  void shouldServeASenderBesideHundredsOfIdleConnections() throws IOException {
    for (int i = 0; i < 3 * TcpListener.MAX_HANDSHAKES; i++) {
      connect();
    }
    connect(Hello.draw(), record(32, 32));
    pollUntil(() -> sources.size() == 1);
    assertThat(listener.connections()).isEqualTo(TcpListener.MAX_HANDSHAKES);
  }

  @Test
  void shouldCloseIdleConnectionsAndThoseWithHalfARecordAfterTheTimeout() throws IOException {
    connect();
    connect(Hello.draw().limit(7));
    connect(Hello.draw(), record(32, 32), record(65_504, 30_000));
    pollUntil(() -> sources.size() == 1 && listener.connections() == 3);
    pollUntil(() -> {
      clock.advance(TcpConnection.TIMEOUT_NS + 1);
      return listener.connections() == 0;
    });
    assertThat(sources).hasSize(1);
  }

  @Test
  void shouldCloseAConnectionWithGarbageAtOnce() throws IOException {
    SocketChannel stranger = connect(record(1, 100));
    SocketChannel sender = connect(Hello.draw(), record(1 << 30, 100));
    pollUntil(() -> isClosedByPeer(stranger) && isClosedByPeer(sender));
    assertThat(listener.connections()).isZero();
    assertThat(sources).isEmpty();
  }

  @Test
  void shouldKnowASenderUnderOneAddressAcrossItsConnections() throws IOException {
    ByteBuffer hello = Hello.draw();
    SocketChannel first = connect(hello.duplicate(), record(32, 32));
    pollUntil(() -> sources.size() == 1);
    SocketChannel second = connect(hello.duplicate(), record(32, 32));
    pollUntil(() -> sources.size() == 2 && isClosedByPeer(first));
    connect(Hello.draw(), record(32, 32));
    pollUntil(() -> sources.size() == 3);
    assertThat(sources.get(1)).isEqualTo(sources.get(0)).isNotEqualTo(sources.get(2));

    assertThat(listener.reply(ByteBuffer.allocate(36), sources.get(0))).isTrue();
    assertThat(second.read(ByteBuffer.allocate(100))).isEqualTo(Long.BYTES + 36);
  }

  @Test
  void shouldRefuseSendersBeyondTheLimit() throws IOException {
    for (int i = 1; i <= TcpListener.MAX_SENDERS; i++) {
      int count = i;
      connect(Hello.draw(), record(32, 32));
      pollUntil(() -> sources.size() == count);
    }
    SocketChannel surplus = connect(Hello.draw(), record(32, 32));
    pollUntil(() -> isClosedByPeer(surplus));
    assertThat(listener.connections()).isEqualTo(TcpListener.MAX_SENDERS);
  }

  private static ByteBuffer record(long statedBytes, int actualBytes) {
    return ByteBuffer.allocate(Long.BYTES + actualBytes)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(0, statedBytes);
  }

  private SocketChannel connect(ByteBuffer... bytes) throws IOException {
    SocketChannel client = SocketChannel.open(address);
    clients.add(client);
    client.write(bytes);
    return client;
  }

  private static boolean isClosedByPeer(SocketChannel client) {
    try {
      client.configureBlocking(false);
      return client.read(ByteBuffer.allocate(1)) < 0;
    } catch (IOException reset) {
      return true;
    }
  }

  private void pollUntil(BooleanSupplier condition) throws IOException {
    do {
      assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
      poller.poll();
    } while (!condition.getAsBoolean());
  }
}

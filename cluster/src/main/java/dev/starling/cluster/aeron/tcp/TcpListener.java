package dev.starling.cluster.aeron.tcp;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A TCP data port and the connections of its senders. Anyone who reaches the port can connect, so
 * everything is bounded. A connection has no buffers until its hello is complete, and the oldest of
 * too many such connections is closed. A sender costs about 75 kB, and further senders are refused
 * at {@link #MAX_SENDERS}. Used by the driver's thread.
 */
final class TcpListener implements TcpPoller.Handler, AutoCloseable {
  static final int MAX_HANDSHAKES = 128;
  static final int MAX_SENDERS = 1024;

  private static final long BIND_RETRY_NS = TimeUnit.SECONDS.toNanos(1);

  private final InetSocketAddress address;
  private final TcpPoller poller;
  private final BiConsumer<UnsafeBuffer, InetSocketAddress> receiver;
  private final Deque<Handshake> handshakes = new ArrayDeque<>();
  private final Map<InetSocketAddress, Sender> sendersByAddress = new HashMap<>();

  /** Lists the senders, for iteration without allocation. */
  private final List<Sender> senders = new ArrayList<>();

  private final LongConsumer task = this::maintain;

  /** Null while another program holds the port; peers then use UDP. */
  private ServerSocketChannel server;

  private long bindNs;

  private record Sender(InetSocketAddress address, TcpConnection connection, Receipts receipts) {}

  /**
   * @param receiver takes each packet, and the address of its sender as {@link Hello} derives it
   */
  TcpListener(
      InetSocketAddress address,
      TcpPoller poller,
      BiConsumer<UnsafeBuffer, InetSocketAddress> receiver) {
    this.address = address;
    this.poller = poller;
    this.receiver = receiver;
    bind(poller.clock().nanoTime());
    poller.add(task);
  }

  /** Sends a packet to a sender if it is connected, and returns whether the packet was taken. */
  boolean reply(ByteBuffer packet, InetSocketAddress to) {
    Sender sender = sendersByAddress.get(to);
    return sender != null && sender.connection().write(packet);
  }

  int connections() {
    return handshakes.size() + senders.size();
  }

  @Override
  public int onReady() {
    try {
      SocketChannel socket = server.accept();
      if (socket != null) {
        if (handshakes.size() == MAX_HANDSHAKES) {
          handshakes.peekFirst().abort();
        }
        new Handshake(socket).begin();
      }
    } catch (IOException exhausted) {
      // No file descriptor is left. The peer times out and connects again.
    }
    return 0;
  }

  private void bind(long nowNs) {
    bindNs = nowNs;
    try {
      server = ServerSocketChannel.open();
      server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      server.bind(address, MAX_SENDERS).configureBlocking(false);
      poller.register(server, SelectionKey.OP_ACCEPT, this);
    } catch (IOException taken) {
      CloseHelper.quietClose(server);
      server = null;
    }
  }

  private void maintain(long nowNs) {
    if (server == null && nowNs - bindNs >= BIND_RETRY_NS) {
      bind(nowNs);
    }
    while (!handshakes.isEmpty()
        && nowNs - handshakes.peekFirst().startNs > TcpConnection.TIMEOUT_NS) {
      handshakes.peekFirst().abort();
    }
    for (int i = senders.size() - 1; i >= 0; i--) {
      Sender sender = senders.get(i);
      sender.receipts().maintain(sender.connection(), nowNs);
      sender.connection().maintain(nowNs);
      if (sender.connection().isClosed()) {
        senders.remove(i);
        sendersByAddress.remove(sender.address(), sender);
      }
    }
  }

  private void admit(SocketChannel socket, InetSocketAddress from) throws IOException {
    Sender former = sendersByAddress.get(from);
    if (former != null) {
      former.connection().close();
    } else if (sendersByAddress.size() >= MAX_SENDERS) {
      throw new IOException("too many senders");
    }
    Receipts receipts = new Receipts(poller.clock().nanoTime());
    RecordReader.PacketHandler handler =
        packet -> {
          receipts.onPacket(packet);
          receiver.accept(packet, from);
        };
    Sender sender = new Sender(from, TcpConnection.accepted(socket, poller, handler), receipts);
    senders.add(sender);
    sendersByAddress.put(from, sender);
  }

  @Override
  public void close() {
    poller.remove(task);
    List.copyOf(handshakes).forEach(Handshake::abort);
    senders.forEach(sender -> sender.connection().close());
    CloseHelper.quietClose(server);
    poller.releaseClosedSockets();
  }

  /** A connection whose hello is incomplete. */
  private final class Handshake implements TcpPoller.Handler {
    private final SocketChannel socket;
    private final long startNs = poller.clock().nanoTime();
    private final ByteBuffer hello = ByteBuffer.allocate(Hello.BYTES);

    Handshake(SocketChannel socket) {
      this.socket = socket;
    }

    void begin() {
      handshakes.addLast(this);
      try {
        poller.register(socket.configureBlocking(false), SelectionKey.OP_READ, this);
      } catch (IOException broken) {
        abort();
      }
    }

    @Override
    public int onReady() {
      try {
        if (socket.read(hello) < 0) {
          throw new EOFException();
        }
        if (!hello.hasRemaining()) {
          admit(socket, Hello.senderOf(hello));
          handshakes.remove(this);
        }
      } catch (IOException refused) {
        abort();
      }
      return 0;
    }

    void abort() {
      handshakes.remove(this);
      TcpConnection.abort(socket);
    }
  }
}

package dev.starling.cluster.aeron.tcp;

import io.aeron.driver.Configuration;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

/**
 * One end of a connection that carries packets. It closes itself on any error, and when nothing has
 * arrived for {@link #TIMEOUT_NS}; its owner notices by {@link #isClosed}. Used by the driver's
 * thread.
 */
final class TcpConnection implements TcpPoller.Handler, AutoCloseable {
  /**
   * Aeron's own timeout of a publication. A sender's heartbeats and a receiver's status messages
   * come several times a second. After a longer outage, a new connection also recovers sooner than
   * TCP's exponential backoff does.
   */
  static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

  /** A receiver sends status messages and NAKs, and error frames with a short text. */
  private static final int MAX_REPLY_BYTES = 2048;

  private static final int MAX_DATA_BYTES = Configuration.MAX_UDP_PAYLOAD_LENGTH;

  private final SocketChannel socket;
  private final SelectionKey key;
  private final RecordReader reader;
  private final RecordWriter writer;
  private final RecordReader.PacketHandler handler;
  private final NanoClock clock;
  private long heardNs;
  private boolean isConnected;
  private boolean isClosed;
  private boolean isReading;

  private TcpConnection(
      SocketChannel socket,
      TcpPoller poller,
      int maxReadBytes,
      int maxWriteBytes,
      RecordReader.PacketHandler handler)
      throws IOException {
    this.socket = socket;
    this.handler = handler;
    clock = poller.clock();
    heardNs = clock.nanoTime();
    isConnected = socket.isConnected();
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    key =
        poller.register(socket, isConnected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, this);
    reader = new RecordReader(maxReadBytes);
    writer = new RecordWriter(maxWriteBytes);
  }

  /**
   * Begins to connect a sender.
   *
   * @param udpMtuBytes the largest UDP payload of the path, which limits TCP's segments too
   */
  static TcpConnection dial(
      InetSocketAddress target,
      ByteBuffer hello,
      int udpMtuBytes,
      TcpPoller poller,
      RecordReader.PacketHandler handler)
      throws IOException {
    SocketChannel socket = SocketChannel.open();
    try {
      socket.configureBlocking(false);
      TcpOptions.useBbr(socket);
      TcpOptions.limitSegments(socket, udpMtuBytes);
      socket.connect(target);
      TcpConnection connection =
          new TcpConnection(socket, poller, MAX_REPLY_BYTES, MAX_DATA_BYTES, handler);
      connection.writer.queueRaw(hello.duplicate());
      return connection;
    } catch (IOException | RuntimeException fault) {
      CloseHelper.quietClose(socket);
      throw fault;
    }
  }

  /** Takes over a receiver's socket, whose hello has been read. */
  static TcpConnection accepted(
      SocketChannel socket, TcpPoller poller, RecordReader.PacketHandler handler)
      throws IOException {
    return new TcpConnection(socket, poller, MAX_DATA_BYTES, MAX_REPLY_BYTES, handler);
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Limits the bytes that wait in the kernel. */
  void limitUnsent(int bytes) {
    TcpOptions.limitUnsent(socket, bytes);
  }

  /** Takes the whole packet or nothing, and returns whether the packet was taken. */
  boolean write(ByteBuffer packet) {
    try {
      return !isClosed && writer.write(isConnected ? socket : null, packet);
    } catch (IOException broken) {
      close();
      return false;
    }
  }

  /** Writes what is queued, and checks the timeout. */
  void maintain(long nowNs) {
    try {
      if (nowNs - heardNs > TIMEOUT_NS) {
        throw new SocketTimeoutException();
      }
      if (isConnected && !isClosed) {
        writer.flush(socket);
      }
    } catch (IOException broken) {
      close();
    }
  }

  @Override
  public int onReady() {
    isReading = true;
    try {
      if (!isConnected) {
        isConnected = socket.finishConnect();
        key.interestOps(isConnected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT);
        return 0;
      }
      heardNs = clock.nanoTime();
      return reader.read(socket, handler);
    } catch (IOException broken) {
      close();
      return 0;
    } catch (RuntimeException rejected) {
      // Aeron throws for some invalid packets. The reader has then lost its place in the stream.
      close();
      throw rejected;
    } finally {
      isReading = false;
      if (isClosed) {
        reader.close();
      }
    }
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      abort(socket);
      writer.close();
      // A reply to a packet can fail while the reader is still handing over packets.
      if (!isReading) {
        reader.close();
      }
    }
  }

  /** Closes with a reset, so that the kernel does not go on sending old data. */
  static void abort(SocketChannel socket) {
    CloseHelper.quietClose(() -> socket.setOption(StandardSocketOptions.SO_LINGER, 0));
    CloseHelper.quietClose(socket);
  }
}

package dev.starling.ops.bench.child;

import dev.starling.ops.bench.comparison.Stopwatch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.SystemNanoClock;
import org.apache.commons.io.function.Uncheck;

/**
 * Baseline for model transfer: one thread with a TCP connection to another JVM. Writes its model,
 * reads the other's and mixes it, in pieces of 64 KiB. Models follow each other without a header.
 */
public final class SocketChild {
  private static final int PIECE = 16_384;
  private static final int SOCKET_BYTES = 2 << 20;
  private static final long RETRY_NS = 10_000_000;
  private static final long MAX_WAIT_MS = 5;
  private static final long MAX_START_NS = 30_000_000_000L;
  private static final double WARMUP = 0.1;

  private final SocketChannel channel;
  private final Selector selector;
  private final FloatModel model;
  private final ByteBuffer out = direct();
  private final ByteBuffer in = direct();
  private final float[] piece = new float[PIECE];
  private int sent;
  private int mixed;

  private SocketChild(SocketChannel channel, Selector selector, int parameters) {
    this.selector = selector;
    this.channel = channel;
    model = new FloatModel(parameters);
    out.flip();
    in.limit(bytesFrom(0));
  }

  /**
   * Answers each line {@code go peer SECONDS} with the model bytes received per second, until
   * standard input ends.
   *
   * @param arguments parameters, own port, port of the other: the lower one is listened to; and
   *     optionally the listener's address on a link other than loopback
   */
  public static void main(String[] arguments) throws Exception {
    int own = Integer.parseInt(arguments[1]);
    int other = Integer.parseInt(arguments[2]);
    boolean isLoopback = arguments.length == 3;
    InetSocketAddress listener =
        new InetSocketAddress(
            isLoopback ? InetAddress.getLoopbackAddress() : InetAddress.getByName(arguments[3]),
            Math.min(own, other));
    try (SocketChannel channel = own < other ? accept(listener) : connect(listener);
        Selector selector = Selector.open()) {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      // On other links the kernel's autotuning follows the round trip.
      if (isLoopback) {
        channel.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BYTES);
        channel.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BYTES);
      }
      channel.configureBlocking(false);
      channel.register(selector, SelectionKey.OP_READ | SelectionKey.OP_WRITE);
      SocketChild child = new SocketChild(channel, selector, Integer.parseInt(arguments[0]));
      Orders.take("ready", words -> Double.toString(child.work(Double.parseDouble(words.get(2)))));
    }
  }

  private static SocketChannel accept(InetSocketAddress listener) throws IOException {
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(listener);
      server.socket().setSoTimeout((int) (MAX_START_NS / 1_000_000));
      return server.socket().accept().getChannel();
    }
  }

  private static SocketChannel connect(InetSocketAddress listener) throws IOException {
    long untilNs = SystemNanoClock.INSTANCE.nanoTime() + MAX_START_NS;
    while (true) {
      try {
        return SocketChannel.open(listener);
      } catch (IOException notThereYet) {
        if (SystemNanoClock.INSTANCE.nanoTime() > untilNs) {
          throw notThereYet;
        }
        LockSupport.parkNanos(RETRY_NS);
      }
    }
  }

  private static ByteBuffer direct() {
    return ByteBuffer.allocateDirect(PIECE * Float.BYTES).order(ByteOrder.nativeOrder());
  }

  private double work(double seconds) {
    Stopwatch.rate(seconds * WARMUP, () -> Uncheck.getAsInt(this::dutyCycle));
    return Stopwatch.rate(seconds, () -> Uncheck.getAsInt(this::dutyCycle));
  }

  /** Returns the model bytes received. */
  private int dutyCycle() throws IOException {
    int written = write();
    int read = read();
    if (written + read == 0) {
      selector.select(ready -> {}, MAX_WAIT_MS);
    }
    return read;
  }

  private int write() throws IOException {
    if (!out.hasRemaining()) {
      int count = bytesFrom(sent) / Float.BYTES;
      out.clear();
      out.asFloatBuffer().put(model.theta(), sent, count);
      out.limit(count * Float.BYTES);
      sent = (sent + count) % model.length();
    }
    return channel.write(out);
  }

  private int read() throws IOException {
    int bytes = channel.read(in);
    if (bytes < 0) {
      throw new IOException("the other has gone");
    }
    if (!in.hasRemaining()) {
      in.flip();
      int count = in.remaining() / Float.BYTES;
      in.asFloatBuffer().get(piece, 0, count);
      model.mix(mixed, piece, count);

      mixed = (mixed + count) % model.length();
      in.clear().limit(bytesFrom(mixed));
    }
    return bytes;
  }

  private int bytesFrom(int offset) {
    return Math.min(PIECE, model.length() - offset) * Float.BYTES;
  }
}

package dev.starling.cluster.aeron.tcp;

import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tests whether a media driver answers at a data port, and measures the round-trip time. The
 * request is Aeron's RTT measurement frame, padded to a full packet, so that a path that drops
 * large packets fails too. The driver answers even if the node's lanes are busy. Calls block for up
 * to a few seconds. Stateless.
 */
public final class Ping {
  /** Allows for one lost SYN, which Linux sends again after a second. */
  private static final int TCP_TIMEOUT_MS = 2000;

  private static final int UDP_TIMEOUT_MS = 500;
  private static final int UDP_TRIES = 3;

  /** A busy machine delays single answers, so the shortest of a few counts. */
  private static final int MAX_TCP_SAMPLES = 3;

  /** A round trip this short needs no further sample. */
  private static final long SHORT_NS = TimeUnit.MILLISECONDS.toNanos(2);

  private static final int ANSWER_BYTES = RttMeasurementFlyweight.HEADER_LENGTH;

  private Ping() {}

  /**
   * Pings a TCP data port.
   *
   * @param mtuBytes the largest UDP payload of the path
   * @return the round-trip time in nanoseconds; empty without an answer
   */
  public static OptionalLong overTcp(String host, int port, int mtuBytes, NanoClock clock) {
    byte[] record =
        ByteBuffer.allocate(RecordReader.PREFIX_BYTES + mtuBytes)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putLong(mtuBytes)
            .put(request(mtuBytes))
            .array();
    try (SocketChannel channel = SocketChannel.open()) {
      TcpOptions.limitSegments(channel, mtuBytes);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      Socket socket = channel.socket();
      socket.setSoTimeout(TCP_TIMEOUT_MS);
      InetSocketAddress target = new InetSocketAddress(host, port);
      socket.connect(target, TCP_TIMEOUT_MS);
      socket.getOutputStream().write(Hello.draw().array());
      long shortestNs = Long.MAX_VALUE;
      for (int sample = 0; sample < MAX_TCP_SAMPLES && shortestNs > SHORT_NS; sample++) {
        long startNs = clock.nanoTime();
        socket.getOutputStream().write(record);
        byte[] answer =
            socket.getInputStream().readNBytes(RecordReader.PREFIX_BYTES + ANSWER_BYTES);
        if (!isAnswer(answer, RecordReader.PREFIX_BYTES, answer.length)) {
          return OptionalLong.empty();
        }
        shortestNs = Math.min(shortestNs, clock.nanoTime() - startNs);
      }
      return OptionalLong.of(shortestNs);
    } catch (IOException unanswered) {
      return OptionalLong.empty();
    }
  }

  /** Pings a UDP data port, as {@link #overTcp} pings a TCP one. */
  public static OptionalLong overUdp(String host, int port, int mtuBytes, NanoClock clock) {
    InetSocketAddress target = new InetSocketAddress(host, port);
    if (target.isUnresolved()) {
      return OptionalLong.empty();
    }
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(target);
      socket.setSoTimeout(UDP_TIMEOUT_MS);
      for (int tries = 0; tries < UDP_TRIES; tries++) {
        long startNs = clock.nanoTime();
        socket.send(new DatagramPacket(request(mtuBytes), mtuBytes));
        if (receivesAnswer(socket)) {
          return OptionalLong.of(clock.nanoTime() - startNs);
        }
      }
      return OptionalLong.empty();
    } catch (IOException unanswered) {
      return OptionalLong.empty();
    }
  }

  private static boolean receivesAnswer(DatagramSocket socket) throws IOException {
    DatagramPacket answer = new DatagramPacket(new byte[ANSWER_BYTES], ANSWER_BYTES);
    try {
      socket.receive(answer);
      return isAnswer(answer.getData(), 0, answer.getLength());
    } catch (SocketTimeoutException lost) {
      return false;
    }
  }

  private static byte[] request(int bytes) {
    byte[] packet = new byte[bytes];
    new RttMeasurementFlyweight(new UnsafeBuffer(packet))
        .version(HeaderFlyweight.CURRENT_VERSION)
        .flags(RttMeasurementFlyweight.REPLY_FLAG)
        .headerType(HeaderFlyweight.HDR_TYPE_RTTM)
        .frameLength(RttMeasurementFlyweight.HEADER_LENGTH);
    return packet;
  }

  /** An echo of the request is no answer, because it still has the flag that asks for one. */
  private static boolean isAnswer(byte[] bytes, int offset, int end) {
    if (end - offset != ANSWER_BYTES) {
      return false;
    }
    HeaderFlyweight header = new HeaderFlyweight(new UnsafeBuffer(bytes, offset, ANSWER_BYTES));
    return header.headerType() == HeaderFlyweight.HDR_TYPE_RTTM && header.flags() == 0;
  }
}

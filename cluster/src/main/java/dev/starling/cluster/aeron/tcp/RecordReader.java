package dev.starling.cluster.aeron.tcp;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ReadableByteChannel;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Cuts the bytes of a connection into packets. Its buffer holds one packet of the largest size, so
 * no input makes it use more memory. Used by one thread.
 */
final class RecordReader implements AutoCloseable {
  static final int PREFIX_BYTES = Long.BYTES;

  /** Aeron's smallest packet, a NAK. */
  static final int MIN_PACKET_BYTES = 28;

  /** Receives a packet, which is valid only during the call. */
  interface PacketHandler {
    void onPacket(UnsafeBuffer packet) throws IOException;
  }

  private final int maxPacketBytes;
  private final ByteBuffer buffer;
  private final UnsafeBuffer packet = new UnsafeBuffer();

  RecordReader(int maxPacketBytes) {
    this.maxPacketBytes = maxPacketBytes;
    buffer =
        ByteBuffer.allocateDirect(2 * PREFIX_BYTES + maxPacketBytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /**
   * Reads once, and hands over the packets that are complete.
   *
   * @return the bytes of those packets with their prefixes. A part of a packet does not count, or a
   *     slow link would keep the driver polling for every segment.
   * @throws IOException at the end of the stream, or if a record's length is invalid
   */
  int read(ReadableByteChannel channel, PacketHandler handler) throws IOException {
    if (channel.read(buffer) < 0) {
      throw new EOFException("the peer closed the connection");
    }
    int start = 0;
    int length;
    while ((length = lengthAt(start)) > 0 && start + PREFIX_BYTES + length <= buffer.position()) {
      packet.wrap(buffer, start + PREFIX_BYTES, length);
      handler.onPacket(packet);
      start += PREFIX_BYTES + length;
    }
    if (start > 0) {
      buffer.flip().position(start).compact();
    }
    // The next read ends with the prefix after an incomplete packet. In a stream of large packets,
    // only prefixes are thus moved to the front.
    buffer.limit(length > 0 ? 2 * PREFIX_BYTES + length : buffer.capacity());
    return start;
  }

  /** Returns the length of the packet whose record begins at {@code start}; 0 if not yet known. */
  private int lengthAt(int start) throws ProtocolException {
    if (buffer.position() - start < PREFIX_BYTES) {
      return 0;
    }
    long length = buffer.getLong(start);
    if (length < MIN_PACKET_BYTES || length > maxPacketBytes) {
      throw new ProtocolException("a record has the invalid length " + length);
    }
    return (int) length;
  }

  @Override
  public void close() {
    BufferUtil.free(buffer);
  }
}

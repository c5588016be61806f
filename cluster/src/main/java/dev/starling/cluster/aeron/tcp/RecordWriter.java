package dev.starling.cluster.aeron.tcp;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.GatheringByteChannel;
import org.agrona.BufferUtil;

/**
 * Writes packets as records to a non-blocking channel, each whole or not at all, as Aeron expects
 * of a datagram socket. A packet goes from Aeron's log straight to the kernel; only the part that
 * the kernel does not take is copied, to be flushed later. Used by one thread.
 */
final class RecordWriter implements AutoCloseable {
  /**
   * Packets up to this size are queued when the channel is full. They are heartbeats, setup frames,
   * status messages and NAKs, which Aeron offers once per interval: if they had to compete with
   * data, an idle stream would time out beside a busy one.
   */
  static final int MAX_CONTROL_BYTES = 64;

  private static final int CONTROL_QUEUE_BYTES = 8 * 1024;

  private final ByteBuffer prefix =
      ByteBuffer.allocateDirect(RecordReader.PREFIX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private final ByteBuffer[] record = {prefix, null};

  /** The bytes between position and limit wait to be written. */
  private final ByteBuffer queue;

  RecordWriter(int maxPacketBytes) {
    queue = ByteBuffer.allocateDirect(maxPacketBytes + CONTROL_QUEUE_BYTES).limit(0);
  }

  /** Queues bytes that are no record. */
  void queueRaw(ByteBuffer bytes) {
    queue.compact().put(bytes).flip();
  }

  /**
   * Takes the remaining bytes of {@code packet}, or none of them.
   *
   * @param channel null while the connection is being made
   * @return whether the packet was taken
   */
  boolean write(GatheringByteChannel channel, ByteBuffer packet) throws IOException {
    int bytes = packet.remaining();
    prefix.clear().putLong(0, bytes);
    record[1] = packet;
    boolean hasBegun = channel != null && flush(channel) && channel.write(record) > 0;
    record[1] = null;
    boolean canWait =
        bytes <= MAX_CONTROL_BYTES
            && queue.remaining() + RecordReader.PREFIX_BYTES + bytes <= queue.capacity();
    if (!hasBegun && !canWait) {
      return false;
    }
    if (packet.hasRemaining()) {
      queue.compact().put(prefix).put(packet).flip();
    }
    return true;
  }

  /** Writes what the channel takes of the queue, and returns whether the queue is then empty. */
  boolean flush(GatheringByteChannel channel) throws IOException {
    if (queue.hasRemaining()) {
      channel.write(queue);
    }
    return !queue.hasRemaining();
  }

  @Override
  public void close() {
    BufferUtil.free(prefix);
    BufferUtil.free(queue);
  }
}

package dev.starling.cluster.aeron.tcp;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tells a sender how many bytes of packets have arrived over one connection, for its {@link
 * InFlightLimit}. Java cannot read that from the sender's kernel, and Aeron's status messages
 * report what the lanes have consumed, which lags by a mini-batch. A receipt is a packet of Aeron's
 * type for extensions. Used by the receiving driver's thread.
 */
final class Receipts {
  private static final int PACKET_BYTES = 32;
  private static final int COUNT_OFFSET = 8;

  /** Well below the smallest limit, so that a blocked sender always gets a receipt. */
  private static final int MIN_ADVANCE_BYTES = InFlightLimit.MIN_BYTES / 4;

  /** Spares a fast link a system call per packet. */
  private static final long MIN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final ByteBuffer receipt =
      ByteBuffer.allocate(PACKET_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private long receivedBytes;
  private long reportedBytes;
  private long reportedNs;

  Receipts(long nowNs) {
    reportedNs = nowNs - MIN_INTERVAL_NS;
    receipt.putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_EXT);
  }

  static long bytesOf(UnsafeBuffer receipt) {
    return receipt.getLong(COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN);
  }

  /** Counts a packet, unless it is a {@link Ping}, whose sender expects only the answer. */
  void onPacket(UnsafeBuffer packet) {
    if (FrameDescriptor.frameType(packet, 0) != HeaderFlyweight.HDR_TYPE_RTTM) {
      receivedBytes += packet.capacity();
    }
  }

  /** Sends a receipt if one is due. */
  void maintain(TcpConnection connection, long nowNs) {
    if (receivedBytes - reportedBytes >= MIN_ADVANCE_BYTES
        && nowNs - reportedNs >= MIN_INTERVAL_NS
        && connection.write(receipt.clear().putLong(COUNT_OFFSET, receivedBytes))) {
      reportedBytes = receivedBytes;
      reportedNs = nowNs;
    }
  }
}

package dev.starling.cluster.aeron;

import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.function.ToLongFunction;

/** Tells from a media driver's counters what has crossed the network. Used by one thread. */
final class DriverTraffic {
  private final ToLongFunction<SystemCounterDescriptor> counters;
  private long keepAlives;
  private long dataBytes;

  DriverTraffic(ToLongFunction<SystemCounterDescriptor> counters) {
    this.counters = counters;
  }

  /** Returns whether the driver has ever sent or received a packet. */
  boolean hasPackets() {
    return bytes() > 0;
  }

  /**
   * Returns whether heartbeats or status messages, but no data, have passed since the last call.
   */
  boolean pollOnlyKeepAlives() {
    long heartbeats =
        counters.applyAsLong(SystemCounterDescriptor.HEARTBEATS_SENT)
            + counters.applyAsLong(SystemCounterDescriptor.HEARTBEATS_RECEIVED);
    long keepAlivesNow =
        heartbeats
            + counters.applyAsLong(SystemCounterDescriptor.STATUS_MESSAGES_SENT)
            + counters.applyAsLong(SystemCounterDescriptor.STATUS_MESSAGES_RECEIVED);
    long dataBytesNow = bytes() - heartbeats * DataHeaderFlyweight.HEADER_LENGTH;
    // The margin covers the length prefix of a heartbeat over TCP; a data frame is longer.
    boolean isOnly =
        keepAlivesNow > keepAlives && dataBytesNow - dataBytes <= DataHeaderFlyweight.HEADER_LENGTH;
    keepAlives = keepAlivesNow;
    dataBytes = dataBytesNow;
    return isOnly;
  }

  private long bytes() {
    return counters.applyAsLong(SystemCounterDescriptor.BYTES_SENT)
        + counters.applyAsLong(SystemCounterDescriptor.BYTES_RECEIVED);
  }
}

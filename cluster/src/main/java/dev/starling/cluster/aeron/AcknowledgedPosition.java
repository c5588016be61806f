package dev.starling.cluster.aeron;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.UnicastFlowControl;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;

/**
 * Aeron's flow control of a stream to another machine, which also publishes the position that the
 * receiver has consumed as a counter, for the sending node to read. Used by the driver's thread.
 */
final class AcknowledgedPosition extends UnicastFlowControl {
  private AtomicCounter counter;

  /**
   * Returns a reader of a publication's counter, valid while the publication is open.
   *
   * @throws DataPlaneException if the driver keeps no such counter
   */
  static LongSupplier of(CountersReader counters, long registrationId) {
    int id =
        counters.findByTypeIdAndRegistrationId(
            CounterType.ACKNOWLEDGED_POSITION.id(), registrationId);
    if (id == CountersReader.NULL_COUNTER_ID) {
      throw new DataPlaneException(
          "the media driver was started by another build of Starling: stop that build's nodes on"
              + " this machine, or give this node another aeron.directory");
    }
    return () -> counters.getCounterValue(id);
  }

  @Override
  public void initialize(
      MediaDriver.Context context,
      CountersManager counters,
      UdpChannel channel,
      int streamId,
      int sessionId,
      long registrationId,
      int initialTermId,
      int termBytes) {
    super.initialize(
        context, counters, channel, streamId, sessionId, registrationId, initialTermId, termBytes);
    counter =
        counters.newCounter("snd-ack: " + registrationId, CounterType.ACKNOWLEDGED_POSITION.id());
    counters.setCounterRegistrationId(counter.id(), registrationId);
  }

  @Override
  public long onStatusMessage(
      StatusMessageFlyweight message,
      InetSocketAddress receiver,
      long senderLimit,
      int initialTermId,
      int positionBitsToShift,
      long nowNs) {
    counter.proposeMaxRelease(
        LogBufferDescriptor.computePosition(
            message.consumptionTermId(),
            message.consumptionTermOffset(),
            positionBitsToShift,
            initialTermId));
    return super.onStatusMessage(
        message, receiver, senderLimit, initialTermId, positionBitsToShift, nowNs);
  }

  @Override
  public void close() {
    CloseHelper.close(counter);
  }
}

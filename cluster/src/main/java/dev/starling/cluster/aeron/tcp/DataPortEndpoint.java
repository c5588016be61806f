package dev.starling.cluster.aeron.tcp;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A node's receive endpoint: Aeron's UDP socket, and a TCP listener if the channel names a port for
 * one. Streams of both transports reach the same subscriptions, and each gets its replies over its
 * own transport. The endpoint also answers {@link Ping}s. Used by the driver's thread.
 */
final class DataPortEndpoint extends ReceiveChannelEndpoint {
  /** The index of the only transport of a unicast channel. */
  private static final int TRANSPORT = 0;

  private final TcpPoller poller;
  private final DataHeaderFlyweight data = new DataHeaderFlyweight();
  private final SetupFlyweight setup = new SetupFlyweight();
  private final RttMeasurementFlyweight measurement = new RttMeasurementFlyweight();

  /** Null for a channel without a TCP port. */
  private TcpListener listener;

  DataPortEndpoint(
      UdpChannel channel,
      DataPacketDispatcher dispatcher,
      AtomicCounter status,
      MediaDriver.Context context,
      TcpPoller poller) {
    super(channel, dispatcher, status, context);
    this.poller = poller;
  }

  @Override
  public void openChannel() {
    super.openChannel();
    String port = udpChannel.channelUri().get(TcpTransport.LISTEN_PARAMETER);
    if (port != null) {
      InetSocketAddress address =
          new InetSocketAddress(udpChannel.remoteData().getAddress(), Integer.parseInt(port));
      listener = new TcpListener(address, poller, this::onTcpPacket);
    }
  }

  private void onTcpPacket(UnsafeBuffer packet, InetSocketAddress source) {
    int length = packet.capacity();
    if (length < DataHeaderFlyweight.HEADER_LENGTH || !isValidFrame(packet, length)) {
      return;
    }
    int type = FrameDescriptor.frameType(packet, 0);
    if (type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD) {
      data.wrap(packet);
      onDataPacket(data, packet, length, source, TRANSPORT);
    } else if (type == HeaderFlyweight.HDR_TYPE_SETUP && length >= SetupFlyweight.HEADER_LENGTH) {
      setup.wrap(packet);
      onSetupMessage(setup, packet, length, source, TRANSPORT);
    } else if (type == HeaderFlyweight.HDR_TYPE_RTTM) {
      measurement.wrap(packet);
      onRttMeasurement(measurement, packet, length, source, TRANSPORT);
    }
  }

  /** Answers a ping with a packet that is no larger. Starling's streams measure nothing else. */
  @Override
  public void onRttMeasurement(
      RttMeasurementFlyweight header,
      UnsafeBuffer packet,
      int length,
      InetSocketAddress source,
      int transport) {
    if (length >= RttMeasurementFlyweight.HEADER_LENGTH
        && header.flags() == RttMeasurementFlyweight.REPLY_FLAG) {
      sendRttMeasurement(transport, source, 0, 0, header.echoTimestampNs(), 0, false);
    }
  }

  @Override
  public int sendTo(ByteBuffer packet, InetSocketAddress to) {
    if (!Hello.isSender(to)) {
      return super.sendTo(packet, to);
    }
    int bytes = packet.remaining();
    return listener != null && listener.reply(packet, to) ? bytes : 0;
  }

  /** Closes TCP first: a restarting node takes a free UDP port to mean that both are free. */
  @Override
  public void close() {
    CloseHelper.quietClose(listener);
    listener = null;
    super.close();
  }
}

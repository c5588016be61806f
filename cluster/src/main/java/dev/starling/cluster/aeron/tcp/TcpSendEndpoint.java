package dev.starling.cluster.aeron.tcp;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.ErrorFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The send endpoint of all streams from a driver to one TCP data port. It connects again whenever
 * the connection closes, and the receiver's NAKs then recover what the old connection lost. The UDP
 * socket that Aeron opens for every endpoint stays unused. Used by the driver's thread.
 */
final class TcpSendEndpoint extends SendChannelEndpoint {
  /** Keeps the link busy while the driver's thread waits for a core. */
  private static final long UNSENT_NS = TimeUnit.MILLISECONDS.toNanos(4);

  private static final int MAX_UNSENT_BYTES = 2 * 1024 * 1024;
  private static final long MIN_REDIAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long MAX_REDIAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final TcpPoller poller;
  private final DriverConductorProxy conductor;
  private final int udpMtuBytes;
  private final ByteBuffer hello = Hello.draw();
  private final UnsentLimit unsent = new UnsentLimit(UNSENT_NS, MAX_UNSENT_BYTES);
  private final InFlightLimit inFlight = new InFlightLimit();
  private final SendTurns turns = new SendTurns();
  private final List<Stream> streams = new ArrayList<>();
  private final StatusMessageFlyweight status = new StatusMessageFlyweight();
  private final NakFlyweight nak = new NakFlyweight();
  private final ErrorFlyweight error = new ErrorFlyweight();
  private final LongConsumer task = this::maintain;

  /** Null between two connections. */
  private TcpConnection connection;

  private long dialNs;
  private long redialNs = MIN_REDIAL_NS;

  /** Whether the socket has refused data in this duty cycle, so that another try is in vain. */
  private boolean isFull;

  /** The term offset of the packet that was refused last. */
  private int refusedOffset;

  private record Stream(NetworkPublication publication, Retransmission lost) {}

  TcpSendEndpoint(
      UdpChannel channel,
      AtomicCounter statusIndicator,
      MediaDriver.Context context,
      DriverConductorProxy conductor,
      TcpPoller poller) {
    super(channel, statusIndicator, context);
    this.conductor = conductor;
    this.poller = poller;
    udpMtuBytes = Integer.parseInt(channel.channelUri().get(TcpTransport.SEND_PARAMETER));
  }

  @Override
  public void openChannel() {
    super.openChannel();
    dial(poller.clock().nanoTime());
    poller.add(task);
  }

  @Override
  public void registerForSend(NetworkPublication publication) {
    super.registerForSend(publication);
    streams.add(new Stream(publication, new Retransmission()));
  }

  @Override
  public void unregisterForSend(NetworkPublication publication) {
    super.unregisterForSend(publication);
    streams.removeIf(stream -> stream.publication() == publication);
  }

  @Override
  public int send(ByteBuffer packet) {
    int bytes = packet.remaining();
    long nowNs = poller.clock().nanoTime();
    if (bytes <= RecordWriter.MAX_CONTROL_BYTES && connection != null && connection.write(packet)) {
      inFlight.onWritten(bytes, nowNs);
      return bytes;
    }
    int session = packet.getInt(packet.position() + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
    if (!turns.mayTry(session)) {
      return 0;
    }
    if (connection == null || isFull || !inFlight.hasRoom() || !connection.write(packet)) {
      isFull = true;
      refusedOffset = packet.position();
      unsent.onRefused(nowNs);
      inFlight.onRefused(nowNs);
      turns.onRefused(session);
      return 0;
    }
    turns.reset();
    inFlight.onWritten(bytes, nowNs);
    int limitBytes = unsent.bytes();
    unsent.onAccepted(bytes, nowNs);
    if (unsent.bytes() != limitBytes) {
      connection.limitUnsent(unsent.bytes());
    }
    return bytes;
  }

  /** Spares a system call: replies arrive through the poller. */
  @Override
  public InetSocketAddress receive(ByteBuffer buffer) {
    return null;
  }

  private void maintain(long nowNs) {
    isFull = false;
    turns.onCycle();
    if (connection == null) {
      if (nowNs - dialNs >= redialNs) {
        redialNs = Math.min(MAX_REDIAL_NS, 2 * redialNs);
        dial(nowNs);
      }
      return;
    }
    connection.maintain(nowNs);
    if (connection.isClosed()) {
      connection = null;
      streams.forEach(stream -> stream.lost().reset());
      return;
    }
    // Before the driver's next cycle, so that new data wait until the gaps are filled.
    for (int i = 0; i < streams.size() && !isFull; i++) {
      resend(streams.get(i), nowNs);
    }
  }

  private void dial(long nowNs) {
    dialNs = nowNs;
    inFlight.onConnected();
    try {
      connection = TcpConnection.dial(connectAddress, hello, udpMtuBytes, poller, this::onReply);
      connection.limitUnsent(unsent.bytes());
    } catch (IOException unreachable) {
      // The node sees that nothing is acknowledged, and reports the link.
      connection = null;
    }
  }

  private void resend(Stream stream, long nowNs) {
    Retransmission lost = stream.lost();
    if (lost.isPending()) {
      turns.reset();
      int offset = lost.nextOffset();
      // Done first, so that a range that Aeron rejects with an exception is not tried again.
      lost.onResentUpTo(lost.endOffset(), nowNs);
      stream.publication().resend(lost.termId(), offset, lost.endOffset() - offset);
      if (isFull) {
        lost.onResentUpTo(refusedOffset, nowNs);
      }
    }
  }

  private void onReply(UnsafeBuffer packet) {
    redialNs = MIN_REDIAL_NS;
    int length = packet.capacity();
    int type = isValidFrame(packet, length) ? FrameDescriptor.frameType(packet, 0) : -1;
    if (type == HeaderFlyweight.HDR_TYPE_SM && length >= StatusMessageFlyweight.HEADER_LENGTH) {
      status.wrap(packet);
      onStatusMessage(status, packet, length, connectAddress, conductor);
    } else if (type == HeaderFlyweight.HDR_TYPE_EXT) {
      inFlight.onReceipt(Receipts.bytesOf(packet), poller.clock().nanoTime());
    } else if (type == HeaderFlyweight.HDR_TYPE_NAK) {
      nak.wrap(packet);
      onNak();
    } else if (type == HeaderFlyweight.HDR_TYPE_ERR && length >= ErrorFlyweight.HEADER_LENGTH) {
      error.wrap(packet);
      onError(error, packet, length, connectAddress, conductor);
    }
  }

  private void onNak() {
    for (Stream stream : streams) {
      NetworkPublication publication = stream.publication();
      if (publication.sessionId() == nak.sessionId() && publication.streamId() == nak.streamId()) {
        stream
            .lost()
            .onNak(nak.termId(), nak.termOffset(), nak.length(), poller.clock().nanoTime());
      }
    }
  }

  @Override
  public void close() {
    poller.remove(task);
    CloseHelper.quietClose(connection);
    connection = null;
    super.close();
  }
}

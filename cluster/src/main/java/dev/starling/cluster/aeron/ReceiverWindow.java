package dev.starling.cluster.aeron;

import dev.starling.cluster.aeron.tcp.TcpTransport;
import io.aeron.driver.CongestionControl;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * The fixed window of a received stream. Over UDP the window is all the congestion control there
 * is, see {@link UdpWindows}. Over TCP the kernel controls congestion, so the window is half a
 * term, the most that Aeron allows.
 *
 * <p>Aeron reports a receiver's position only when it has advanced by a quarter of the window. This
 * class also reports a smaller advance after a while, so that the sender of a small model can tell
 * whether the model has arrived, and how much is ahead of the next. Used by the driver's thread.
 */
final class ReceiverWindow implements CongestionControl {
  private static final long REPORT_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private final int windowBytes;
  private long reportedNs;

  ReceiverWindow(InetSocketAddress source, int termBytes, int udpWindowBytes, long nowNs) {
    windowBytes =
        TcpTransport.isTcp(source) ? termBytes / 2 : Math.min(termBytes / 2, udpWindowBytes);
    reportedNs = nowNs;
  }

  @Override
  public long onTrackRebuild(
      long nowNs,
      long consumedPosition,
      long reportedPosition,
      long highestPosition,
      long rebuiltFromPosition,
      long rebuiltToPosition,
      boolean hasLoss) {
    boolean isDue = consumedPosition > reportedPosition && nowNs - reportedNs >= REPORT_NS;
    if (isDue) {
      reportedNs = nowNs;
    }
    return CongestionControl.packOutcome(windowBytes, isDue);
  }

  @Override
  public int initialWindowLength() {
    return windowBytes;
  }

  @Override
  public int maxWindowLength() {
    return windowBytes;
  }

  @Override
  public boolean shouldMeasureRtt(long nowNs) {
    return false;
  }

  @Override
  public void onRttMeasurementSent(long nowNs) {}

  @Override
  public void onRttMeasurement(long nowNs, long rttNs, InetSocketAddress source) {}

  @Override
  public void close() {}
}

package dev.starling.cluster.aeron;

import io.aeron.Aeron;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.Collection;

/** A data plane's handle on the Aeron media driver that carries its frames. */
public abstract sealed class NodeDriver implements AutoCloseable
    permits EmbeddedDriver, SharedDriver {
  /** Aeron's maximum MTU over IPC. */
  static final int IPC_MTU_BYTES = 65504;

  /** The largest frame that fits in one IPC fragment. */
  public static final int MAX_PAYLOAD_BYTES = IPC_MTU_BYTES - DataHeaderFlyweight.HEADER_LENGTH;

  NodeDriver() {}

  /** Returns the Aeron directory through which clients connect. */
  public abstract String directory();

  /**
   * Returns a key that distinguishes this driver from others on its host, for {@link Route#driver}.
   *
   * @throws DataPlaneException if there is no directory for the driver's files
   */
  public abstract String key();

  /**
   * Connects a client, starting the driver first if necessary. Blocks.
   *
   * @param context the client's context; used once
   * @throws DataPlaneException if no driver is available
   */
  abstract Aeron connect(Aeron.Context context);

  /**
   * Plans the logs for streams from {@code local} to {@code target} opened now.
   *
   * @param tcpRoundTripNs the measured round-trip time of streams over TCP; otherwise negative
   * @param cluster all nodes, including these two
   * @throws DataPlaneException if the cluster's logs do not fit at either node
   */
  abstract LogPlan planLogs(
      Route local, Route target, long tcpRoundTripNs, Collection<Route> cluster);

  /** Returns the flow-control windows of a UDP stream with this term length. */
  abstract UdpWindows udpWindows(int termBytes);

  /** Returns whether the driver appears to be running, as seen from outside. */
  abstract boolean isRunning();

  /** Returns whether the driver and a closed client can be replaced while the node runs. */
  abstract boolean isReplaceable();

  /**
   * Invokes once the agents that have no thread of their own. Called on lane 0.
   *
   * @return the work count
   */
  abstract int run(Aeron client);

  @Override
  public abstract void close();
}

package dev.starling.cluster.aeron;

import io.aeron.Aeron;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.Collection;

/** The media driver that carries a node's frames, as the node's data plane sees it. */
public abstract sealed class NodeDriver implements AutoCloseable
    permits EmbeddedDriver, SharedDriver {
  /** The largest fragment that Aeron takes over IPC. */
  static final int IPC_MTU_BYTES = 65504;

  /** What is left of such a fragment for a frame. */
  public static final int MAX_PAYLOAD_BYTES = IPC_MTU_BYTES - DataHeaderFlyweight.HEADER_LENGTH;

  NodeDriver() {}

  /** Where clients find the driver. */
  public abstract String directory();

  /**
   * What tells the driver from others on its host, for {@link Route#driver}.
   *
   * @throws DataPlaneException when there is no directory for its files
   */
  public abstract String key();

  /**
   * Connects a client, and starts the driver first where that is needed; blocks.
   *
   * @param context of the client, used once
   * @throws DataPlaneException when no driver can be had
   */
  abstract Aeron connect(Aeron.Context context);

  /**
   * Returns the term length in bytes for streams from {@code local} to {@code target} opened now.
   *
   * @param cluster all nodes, including these two
   * @throws DataPlaneException if the cluster's logs do not fit at either node
   */
  abstract int termBytes(Route local, Route target, Collection<Route> cluster);

  /** Returns the flow-control windows of a stream to another machine with this term length. */
  abstract UdpWindows udpWindows(int termBytes);

  /** Whether the driver still runs, as far as can be told from outside. */
  abstract boolean isRunning();

  /** Whether the driver, and a client of it that was closed, can be replaced under the node. */
  abstract boolean isReplaceable();

  /**
   * Runs once what has no thread of its own; for lane 0.
   *
   * @return work done
   */
  abstract int run(Aeron client);

  @Override
  public abstract void close();
}

package dev.starling.ops.options;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.node.NodeSettings;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** By which node, and under which name, a command reaches a standing cluster. */
public final class ClusterOption {
  /** The name of a cluster that was given none. */
  public static final String DEFAULT_NAME = NodeSettings.DEFAULT_CLUSTER;

  /** What a command says meanwhile. */
  public static final String WAITING =
      "starling: the node that keeps the cluster's runs does not answer: waiting for it, or for the"
          + " one that takes its place";

  @Option(
      names = "--cluster",
      paramLabel = "HOST[:PORT]",
      defaultValue = "127.0.0.1:" + NodePorts.DEFAULT_CONTROL,
      description = "Any node of the cluster. Default: ${DEFAULT-VALUE}.")
  private String node;

  @Option(
      names = "--cluster-name",
      paramLabel = "NAME",
      defaultValue = DEFAULT_NAME,
      description = "Name that its nodes were started with. Default: ${DEFAULT-VALUE}.")
  private String name;

  @Mixin private TlsOptions tls;

  /** Reaches the cluster. */
  public ClusterClient connect() {
    return connect(node);
  }

  /**
   * Reaches the cluster by another of its nodes.
   *
   * @param other {@code HOST[:PORT]}
   */
  public ClusterClient connect(String other) {
    return ClusterClient.connect(
        name,
        HostPort.parse(other, NodePorts.DEFAULT_CONTROL),
        tls.settings(),
        ConfigFactory.empty());
  }
}

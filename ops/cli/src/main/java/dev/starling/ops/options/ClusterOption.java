package dev.starling.ops.options;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.site.Credentials;
import dev.starling.cluster.site.Party;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.ops.process.Versions;
import dev.starling.ops.sites.KnownSites;
import dev.starling.ops.terminal.ShellWord;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options that identify a long-running cluster: the address of one node, and the cluster's name.
 */
public final class ClusterOption {
  public static final String DEFAULT_NAME = NodeSettings.DEFAULT_CLUSTER;

  /** Message printed while a command waits for the coordinator. */
  public static final String WAITING =
      "starling: the cluster's coordinator is not responding: waiting for it or for its"
          + " replacement";

  /** The options that need {@code --sites} in a command that otherwise uses no network. */
  public static final List<String> NAMES =
      List.of(
          "--cluster",
          "--cluster-name",
          "--tls",
          "--tls-key",
          "--tls-certificate",
          "--tls-authority");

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
      description = "Name that the cluster's nodes were started with. Default: ${DEFAULT-VALUE}.")
  private String name;

  @Mixin private TlsOptions tls;

  /** Returns the address, the name and the certificate as options of a suggested command. */
  public String text() {
    return text(node, name, tls.files);
  }

  /** Formats the options of a suggested command; {@code tls} is null with a token. */
  public static String text(String node, String name, TlsOptions.Files tls) {
    return "--cluster "
        + ShellWord.of(node)
        + (name.equals(DEFAULT_NAME) ? "" : " --cluster-name " + ShellWord.of(name))
        + (tls == null ? "" : tls.text());
  }

  /** Connects to the site given by {@code --cluster}, and finds the others. */
  public KnownSites sites() {
    return new KnownSites(
        Party.ofCommand(
            new Credentials(TlsCredential.orToken(tls.settings())), Versions.starling(), name),
        HostPort.parse(node, NodePorts.DEFAULT_CONTROL));
  }

  /** Connects to the cluster through the node given by {@code --cluster}. */
  public ClusterClient connect() {
    return connect(node);
  }

  /**
   * Connects to the same cluster through another node.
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

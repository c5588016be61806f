package dev.starling.cluster.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.check.Check;
import dev.starling.cluster.AdvertisedAddress;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeName;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.files.DataCache;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.membership.OnSplit;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.Token;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The configuration of a node.
 *
 * @param cluster name that all nodes of a cluster share
 * @param name name of the node, unique in the cluster
 * @param host address to bind; other nodes reach this one there, unless it advertises another
 * @param port TCP port of the control plane; 0 picks a free port
 * @param dataPort UDP port for frames from other machines, from which the TCP data port follows; 0
 *     picks a free port
 * @param lanes number of worker threads that run learners
 * @param extraLanes how many of the lanes serve only runs that use every core
 * @param data folder with the node's local data, and with shared data files that are not at the
 *     path given by a run; empty for none
 * @param sharesData whether submitters may download the files of that folder
 * @param codeChoice the owner's choice for {@link #acceptsCode}; empty for the default
 * @param dataCache directory for the data that submitters send
 * @param dataCacheBytes the bound of this node's share of it; 0 forbids sent data
 * @param results directory for unfetched results; empty for a temporary one
 * @param aeronDirectory directory for the media driver's files, preferably in memory
 * @param mtu size in bytes of the largest packet to another machine, including Aeron's header
 * @param transport the protocols that may carry frames to and from other machines
 * @param standing whether this is a long-running node of a multi-node cluster, which outlives its
 *     runs; such a node shares a media driver with the other nodes of its machine
 * @param joins seed nodes; empty to form a new cluster. If the list includes this node, the node
 *     waits for the others, and one of them forms the cluster
 * @param awaitsSeeds whether a node that is not in its list gives the seeds time to start
 * @param lateSeed in place of {@code joins}, a member of the same build whose address becomes known
 *     while this node starts
 * @param onSplit the policy for a network partition
 * @param tls the certificate or the token of the control plane; null for the user's token
 * @param overrides the user's Akka settings, which take precedence over Starling's
 * @param redactsErrors whether exception messages, which may quote the node's files, stay in its
 *     own log; other machines then get the kind of problem and a reference into that log
 * @param advertised the public address of a node behind port forwarding; empty for none
 * @param operationsPerSecond the measured speed of one lane, to which submitters fit pipeline
 *     stages; 0 if not measured
 */
@RecordBuilder
public record NodeSettings(
    String cluster,
    String name,
    String host,
    int port,
    int dataPort,
    int lanes,
    int extraLanes,
    Optional<Path> data,
    boolean sharesData,
    Optional<Boolean> codeChoice,
    Path dataCache,
    long dataCacheBytes,
    Optional<Path> results,
    Path aeronDirectory,
    int mtu,
    TransportChoice transport,
    boolean standing,
    List<HostPort> joins,
    boolean awaitsSeeds,
    Optional<CompletionStage<HostPort>> lateSeed,
    OnSplit onSplit,
    TlsCredential tls,
    Config overrides,
    boolean redactsErrors,
    Optional<AdvertisedAddress> advertised,
    double operationsPerSecond)
    implements NodeSettingsBuilder.With {
  public static final String DEFAULT_CLUSTER = "starling";

  public static final int MAX_LANES = 256;

  private static final int MAX_PORT = 65_535;
  private static final String NAME = "[a-zA-Z][a-zA-Z0-9_-]*";

  public NodeSettings {
    requireClusterName(cluster);
    if (!name.matches("[a-zA-Z0-9._:\\[\\]-]+")) {
      throw new IllegalArgumentException(
          "the name of a node must be letters, digits, '.', ':', - and _, was '" + name + "'");
    }
    requirePort("cluster.port", port);
    requirePort("cluster.data-port", dataPort);
    Check.argument(
        lanes >= 1 && lanes <= MAX_LANES, "cluster.lanes must lie in [1, 256], was %s", lanes);
    data.ifPresent(NodeSettings::requireFolder);
    joins = List.copyOf(joins);
    tls = tls == null ? Token.ofUser() : tls;
  }

  /**
   * Returns a builder for a long-running node that redacts its errors. The node has one lane, free
   * ports, the user's token, and no seed nodes or local data.
   */
  public static NodeSettingsBuilder builder(String cluster, String name, String host) {
    return NodeSettingsBuilder.builder()
        .cluster(cluster)
        .name(name)
        .host(host)
        .lanes(1)
        .data(Optional.empty())
        .codeChoice(Optional.empty())
        .dataCache(DataCache.defaultRoot())
        .results(Optional.empty())
        .aeronDirectory(EmbeddedDriver.defaultParent())
        .mtu(DataPlane.DEFAULT_UDP_MTU_BYTES)
        .transport(TransportChoice.AUTO)
        .standing(true)
        .joins(List.of())
        .lateSeed(Optional.empty())
        .onSplit(OnSplit.STOP)
        .overrides(ConfigFactory.empty())
        .redactsErrors(true)
        .advertised(Optional.empty());
  }

  /** Returns a builder for the only node of one run, with full errors and a token of its own. */
  public static NodeSettingsBuilder singleNode(String cluster, String host) {
    return builder(cluster, NodeName.ALONE, host)
        .standing(false)
        .redactsErrors(false)
        .tls(Token.random());
  }

  /**
   * Returns whether runs may have Python code. By default they may only where the token alone
   * admits submitters, and the node has no data that the code could take.
   */
  public boolean acceptsCode() {
    return codeChoice.orElse(data.isEmpty() && tls.certificates().isEmpty());
  }

  /** Returns whether the node is in its own seed list, or may be once DNS has caught up. */
  public boolean mayBeListed() {
    return address().filter(self -> SeedList.DNS.mayContain(joins, self)).isPresent();
  }

  /** Returns the TCP address at which other nodes reach this one; empty for any free port. */
  public Optional<HostPort> address() {
    return advertised
        .map(AdvertisedAddress::control)
        .or(() -> port == 0 ? Optional.empty() : Optional.of(new HostPort(host, port)));
  }

  /** Throws an {@link IllegalArgumentException} unless {@code cluster} is a valid name. */
  public static void requireClusterName(String cluster) {
    Check.argument(
        cluster.matches(NAME),
        "cluster.name must be letters, digits, - and _, and begin with a letter, was '%s'",
        cluster);
  }

  private static void requireFolder(Path data) {
    Check.argument(Files.isDirectory(data), "--data %s is not a directory", data);
  }

  private static void requirePort(String key, int port) {
    Check.argument(port >= 0 && port <= MAX_PORT, "%s must lie in [0, 65535], was %s", key, port);
  }
}

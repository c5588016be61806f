package dev.starling.cluster.node;

import com.typesafe.config.Config;
import dev.starling.cluster.AdvertisedAddress;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeName;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.membership.OnSplit;
import dev.starling.cluster.site.Site;
import dev.starling.cluster.tls.TlsSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a node.
 *
 * @param cluster name that all nodes of a cluster share
 * @param name name of the node, unique in the cluster
 * @param host address to bind; other nodes reach this one there, unless it advertises another
 * @param port TCP port of the control plane; 0 picks a free port
 * @param dataPort UDP port for frames from other machines; 0 picks a free port
 * @param lanes number of worker threads that run learners; by default the cores minus one, or fewer
 *     if the transport budget is tight
 * @param data folder with the node's local data, and with shared data files that are not at the
 *     path given by a run; empty for none
 * @param aeronDirectory directory for the media driver's files, preferably in memory
 * @param mtu size in bytes of the largest packet to another machine, including Aeron's header
 * @param standing whether this is a long-running node of a multi-node cluster, which outlives its
 *     runs; such a node shares a media driver with the other nodes of its machine, and has one core
 *     less for its lanes
 * @param joins seed nodes; empty to form a new cluster. If the list includes this node, the node
 *     waits for the others, and one of them forms the cluster
 * @param onSplit the policy for a network partition
 * @param tls TLS credentials of the control plane; empty for plaintext
 * @param overrides the user's Akka settings, which take precedence over Starling's
 * @param redactsErrors whether exception messages, which may quote the node's files, stay in its
 *     own log; other machines then get the kind of problem and a reference into that log
 * @param advertised the public address of a node behind port forwarding; empty for none
 * @param site makes the node a site, which trains on its own table under its own policy
 */
public record NodeSettings(
    String cluster,
    String name,
    String host,
    int port,
    int dataPort,
    int lanes,
    Optional<Path> data,
    Path aeronDirectory,
    int mtu,
    boolean standing,
    List<HostPort> joins,
    OnSplit onSplit,
    Optional<TlsSettings> tls,
    Config overrides,
    boolean redactsErrors,
    Optional<AdvertisedAddress> advertised,
    Optional<Site> site) {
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
    if (lanes < 1 || lanes > MAX_LANES) {
      throw new IllegalArgumentException("cluster.lanes must lie in [1, 256], was " + lanes);
    }
    data.ifPresent(NodeSettings::requireFolder);
    joins = List.copyOf(joins);
  }

  /** Creates the settings of a node that redacts its errors. */
  public NodeSettings(
      String cluster,
      String name,
      String host,
      int port,
      int dataPort,
      int lanes,
      Optional<Path> data,
      Path aeronDirectory,
      int mtu,
      boolean standing,
      List<HostPort> joins,
      OnSplit onSplit,
      Optional<TlsSettings> tls,
      Config overrides) {
    this(
        cluster,
        name,
        host,
        port,
        dataPort,
        lanes,
        data,
        aeronDirectory,
        mtu,
        standing,
        joins,
        onSplit,
        tls,
        overrides,
        true,
        Optional.empty(),
        Optional.empty());
  }

  /** Creates the settings of a single node for one run of its own user, who gets full errors. */
  public NodeSettings(
      String cluster, String host, int port, int lanes, Path aeronDirectory, Config overrides) {
    this(
        cluster,
        NodeName.ALONE,
        host,
        port,
        0,
        lanes,
        Optional.empty(),
        aeronDirectory,
        DataPlane.DEFAULT_UDP_MTU_BYTES,
        false,
        List.of(),
        OnSplit.STOP,
        Optional.empty(),
        overrides,
        false,
        Optional.empty(),
        Optional.empty());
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

  /** Returns a copy with other seed nodes. */
  public NodeSettings joining(List<HostPort> nodes) {
    return new NodeSettings(
        cluster,
        name,
        host,
        port,
        dataPort,
        lanes,
        data,
        aeronDirectory,
        mtu,
        standing,
        nodes,
        onSplit,
        tls,
        overrides,
        redactsErrors,
        advertised,
        site);
  }

  /** Returns a copy that sends full error messages to other machines if {@code isFull}. */
  public NodeSettings withFullErrors(boolean isFull) {
    return new NodeSettings(
        cluster,
        name,
        host,
        port,
        dataPort,
        lanes,
        data,
        aeronDirectory,
        mtu,
        standing,
        joins,
        onSplit,
        tls,
        overrides,
        !isFull,
        advertised,
        site);
  }

  /** Returns a copy that other nodes reach at {@code address}, if present. */
  public NodeSettings advertising(Optional<AdvertisedAddress> address) {
    return new NodeSettings(
        cluster,
        name,
        host,
        port,
        dataPort,
        lanes,
        data,
        aeronDirectory,
        mtu,
        standing,
        joins,
        onSplit,
        tls,
        overrides,
        redactsErrors,
        address,
        site);
  }

  /** Returns a copy that runs as a site, and so redacts its errors. */
  public NodeSettings asSite(Site opened) {
    return new NodeSettings(
        cluster,
        name,
        host,
        port,
        dataPort,
        lanes,
        Optional.empty(),
        aeronDirectory,
        mtu,
        standing,
        joins,
        onSplit,
        tls,
        overrides,
        true,
        advertised,
        Optional.of(opened));
  }

  /** Throws an {@link IllegalArgumentException} unless {@code cluster} is a valid name. */
  public static void requireClusterName(String cluster) {
    if (!cluster.matches(NAME)) {
      throw new IllegalArgumentException(
          "cluster.name must be letters, digits, - and _, and begin with a letter, was '"
              + cluster
              + "'");
    }
  }

  private static void requireFolder(Path data) {
    if (!Files.isDirectory(data)) {
      throw new IllegalArgumentException("--data " + data + " is not a directory");
    }
  }

  private static void requirePort(String key, int port) {
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException(key + " must lie in [0, 65535], was " + port);
    }
  }
}

package dev.starling.cluster.joining;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.jmdns.JmDNS;
import javax.jmdns.ServiceEvent;
import javax.jmdns.ServiceInfo;
import javax.jmdns.ServiceListener;
import org.agrona.concurrent.NanoClock;

/**
 * Discovers the nodes on a LAN by multicast DNS, as the service {@code _starling._tcp}. A node
 * announces itself, browses for others, and passes {@link #seeds} to Akka. By Akka's rule, the
 * first seed forms the cluster unless another is already in one, and all others join. Each node
 * announces before it browses, so of any two nodes at least one discovers the other. Used by one
 * thread.
 */
public final class LanDiscovery implements AutoCloseable {
  private static final String TYPE = "_starling._tcp.local.";
  private static final String CLUSTER = "cluster";
  private static final String HOST = "host";
  private static final String HOST_PATTERN = "[0-9A-Za-z.:_-]{1,255}";
  private static final int RESOLVE_MS = 1;
  private static final int MAX_ANSWERS = 1024;
  private static final long ANNOUNCED_WITHIN_MS = 10_000;

  private final String cluster;
  private final JmDNS dns;
  private final NanoClock clock;
  private final BlockingQueue<ServiceInfo> answers = new LinkedBlockingQueue<>(MAX_ANSWERS);
  private final TreeSet<HostPort> found = new TreeSet<>(SeedList.ORDER);

  private LanDiscovery(String cluster, JmDNS dns, NanoClock clock) {
    this.cluster = cluster;
    this.dns = dns;
    this.clock = clock;
    dns.addServiceListener(TYPE, new Answers());
  }

  /**
   * Starts listening on the network of a local address.
   *
   * @param cluster name of the cluster to look for; other clusters are ignored
   * @throws NodeException if the network does not support multicast or the address is not local
   */
  public static LanDiscovery open(String cluster, String host, NanoClock clock) {
    try {
      // A unique name avoids the delay of mDNS conflict resolution.
      String name = "starling-" + UUID.randomUUID();
      return new LanDiscovery(cluster, JmDNS.create(InetAddress.getByName(host), name), clock);
    } catch (IOException fault) {
      throw new NodeException(
          "cannot discover nodes on the network of %s (%s): specify a node with --join instead"
              .formatted(host, fault.getMessage()),
          fault);
    }
  }

  /**
   * Announces a node until this instance is closed. Returns once the announcement has come back
   * over the network, which takes a few seconds; by then other nodes have received it too.
   *
   * @throws NodeException if the announcement does not come back within 10 s
   */
  public void announce(HostPort node) throws InterruptedException {
    try {
      dns.registerService(
          ServiceInfo.create(
              TYPE, label(node), node.port(), 0, 0, Map.of(CLUSTER, cluster, HOST, node.host())));
    } catch (IOException fault) {
      throw new NodeException("this node could not be announced: " + fault.getMessage(), fault);
    }
    listen(ANNOUNCED_WITHIN_MS, Optional.of(node));
    if (!found.contains(node)) {
      throw new NodeException(
          "the network of "
              + node.host()
              + " does not support multicast (UDP port 5353): specify a node with --join"
              + " instead");
    }
  }

  /** Hashed because a DNS label is limited to 63 bytes; the TXT record carries cluster and host. */
  private String label(HostPort node) {
    return "starling-%08x-%d".formatted(Objects.hash(cluster, node.host()), node.port());
  }

  /**
   * Browses for the cluster's nodes for the full timeout, since their number is unknown.
   *
   * @return all nodes discovered so far, including those announced here, lowest address first
   */
  public List<HostPort> lookUp(long timeoutMs) throws InterruptedException {
    listen(timeoutMs, Optional.empty());
    return List.copyOf(found);
  }

  private void listen(long timeoutMs, Optional<HostPort> until) throws InterruptedException {
    long deadlineNs = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    long leftNs = deadlineNs - clock.nanoTime();
    while (leftNs > 0 && until.filter(found::contains).isEmpty()) {
      ServiceInfo answer = answers.poll(leftNs, TimeUnit.NANOSECONDS);
      if (answer != null) {
        node(answer).ifPresent(found::add);
      }
      leftNs = deadlineNs - clock.nanoTime();
    }
  }

  /**
   * Returns the seed nodes in the order that decides which one forms the cluster. All nodes that
   * have discovered the same set get the same order.
   */
  public static List<HostPort> seeds(HostPort self, List<HostPort> found) {
    TreeSet<HostPort> all = new TreeSet<>(SeedList.ORDER);
    all.addAll(found);
    all.add(self);
    return List.copyOf(all);
  }

  /** Withdraws the announcement and notifies other nodes; may take a few seconds. */
  @Override
  public void close() {
    try {
      dns.close();
    } catch (IOException fault) {
      throw new NodeException(
          "cannot withdraw this node's announcement: " + fault.getMessage(), fault);
    }
  }

  private Optional<HostPort> node(ServiceInfo answer) {
    String host = answer.getPropertyString(HOST);
    boolean ours = cluster.equals(answer.getPropertyString(CLUSTER));
    return ours && host != null && host.matches(HOST_PATTERN) && answer.getPort() > 0
        ? Optional.of(new HostPort(host, answer.getPort()))
        : Optional.empty();
  }

  /** Called on a JmDNS thread. */
  private final class Answers implements ServiceListener {
    @Override
    public void serviceAdded(ServiceEvent event) {
      event.getDNS().requestServiceInfo(event.getType(), event.getName(), RESOLVE_MS);
    }

    @Override
    public void serviceResolved(ServiceEvent event) {
      // Dropping an answer is fine: a full queue means that this node has stopped browsing.
      answers.offer(event.getInfo());
    }

    @Override
    public void serviceRemoved(ServiceEvent event) {
      // Akka detects departed nodes itself.
    }
  }
}

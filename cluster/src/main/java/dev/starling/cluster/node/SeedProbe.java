package dev.starling.cluster.node;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.Build;
import dev.starling.cluster.joining.BuildGreeter;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.membership.PortAnswer;
import dev.starling.cluster.tls.TlsCredential;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Probes the entries of a seed list, and finds the canonical address of each compatible node that
 * answers. Akka accepts messages for that address only. Used by one thread.
 */
final class SeedProbe {
  private static final int PROBE_MILLIS = 5_000;

  private final ActorSystem<?> system;
  private final HostPort self;
  private final TlsCredential tls;
  private final Duration timeout;
  private final Executor blocking;
  private final Map<HostPort, Found> cache = new ConcurrentHashMap<>();
  private final List<NodeException> faults = new ArrayList<>();

  /** The canonical address behind an entry, valid while the entry resolves to these addresses. */
  private record Found(Set<String> addresses, HostPort canonical) {}

  /**
   * @param self canonical address of the local node
   * @param timeout for a node that accepts connections to report its build
   */
  SeedProbe(ActorSystem<?> system, HostPort self, TlsCredential tls, Duration timeout) {
    this.self = self;
    this.system = system;
    this.tls = tls;
    this.timeout = timeout;
    blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  /** Probes all entries in parallel; returns their canonical addresses, empty for absent nodes. */
  List<Optional<HostPort>> call(List<HostPort> entries) {
    List<CompletableFuture<HostPort>> answers =
        entries.stream()
            .map(entry -> CompletableFuture.supplyAsync(() -> canonical(entry), blocking))
            .toList();
    faults.clear();
    List<Optional<HostPort>> answering = new ArrayList<>();
    for (CompletableFuture<HostPort> answer : answers) {
      try {
        answering.add(Optional.of(answer.join()));
      } catch (CompletionException absent) {
        if (!(absent.getCause() instanceof NodeException known)) {
          throw absent;
        }
        faults.add(known);
        answering.add(Optional.empty());
      }
    }
    return answering;
  }

  /** Returns the reason for each node that was absent in the last call. */
  List<NodeException> faults() {
    return List.copyOf(faults);
  }

  /** Makes the next call probe a node in full; it may have restarted with other settings. */
  void forget(HostPort canonical) {
    cache.values().removeIf(found -> found.canonical().equals(canonical));
  }

  private HostPort canonical(HostPort entry) {
    if (SeedList.DNS.isSelf(entry, self)) {
      return self;
    }
    Set<String> addresses = SeedList.DNS.addresses(entry);
    Found known = cache.remove(entry);
    if (known == null
        || !known.addresses().equals(addresses)
        || PortAnswer.of(entry) != PortAnswer.ACCEPTS) {
      HostPort reached = JoinProbe.require(entry, tls, PROBE_MILLIS);
      // A wrong first guess costs seconds, and the nodes of a cluster are usually bound alike.
      boolean addressFirst = !SeedList.isName(self);
      known =
          new Found(
              addresses,
              BuildGreeter.find(system, reached, addressFirst, Build.current(), timeout));
    }
    cache.put(entry, known);
    return known.canonical();
  }
}

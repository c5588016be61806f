package dev.starling.cluster.joining;

import dev.starling.cluster.HostPort;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A node's single vote on who forms the cluster. The vote is a lease, so that a candidate that dies
 * does not block the others for ever. Not thread-safe.
 */
final class Ballot {
  /** Leaves the winner time to form the cluster, and the voter time to join it. */
  static final long LEASE_NS = TimeUnit.SECONDS.toNanos(20);

  private Optional<HostPort> holder = Optional.empty();
  private long grantedNs;

  /** Returns the candidate whose lease has not expired. */
  Optional<HostPort> holder(long nowNs) {
    return holder.filter(candidate -> nowNs - grantedNs < LEASE_NS);
  }

  /** Grants or renews the lease, unless another candidate holds it. */
  void request(HostPort candidate, long nowNs) {
    if (holder(nowNs).map(candidate::equals).orElse(true)) {
      holder = Optional.of(candidate);
      grantedNs = nowNs;
    }
  }
}

package dev.starling.cluster.aeron;

import static dev.starling.cluster.aeron.TransportBudget.MIN_TERM_BYTES;
import static dev.starling.cluster.aeron.TransportBudget.logBytes;
import static dev.starling.cluster.aeron.TransportBudget.shortenedTermBytes;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Plans the logs between the nodes of a run, within the {@link TransportBudget} of each machine. A
 * stream within a machine has one log, and a stream between machines has one at each end.
 *
 * <p>Machines that communicate through delegates need one log per pair of nodes. Other streams get
 * that layout only as a last resort, as between a small node and much larger ones. Pure.
 */
public final class ClusterLogs {
  /** Its window of 16 MiB exceeds what Linux lets a TCP connection have in flight by default. */
  private static final int MAX_TCP_TERM_BYTES = 32 << 20;

  /** Terms over TCP are sized for 1 Gbit/s. */
  private static final long PLANNED_BYTES_PER_MS = 125_000;

  private ClusterLogs() {}

  /** The limits that one machine sets for its streams. */
  private record Limits(LogLayout layout, int termBytes, int longestRemoteTermBytes) {}

  /**
   * Checks that the logs of {@code cluster} fit at each of its nodes in some layout.
   *
   * @throws DataPlaneException naming the first node that has too little space
   */
  public static void requireAtEachNode(Collection<Route> cluster) {
    cluster.forEach(node -> limitsAt(node, cluster));
  }

  /**
   * Plans the streams between two nodes. Between machines the sender chooses the receiver's logs
   * too, so the tighter of both budgets decides.
   *
   * @param tcpRoundTripNs the measured round-trip time of streams over TCP; otherwise negative
   * @param cluster all nodes, including these two
   * @throws DataPlaneException if the cluster's logs do not fit at either node
   */
  static LogPlan between(
      Route sender, Route receiver, long tcpRoundTripNs, Collection<Route> cluster) {
    Limits here = limitsAt(sender, cluster);
    Limits there = limitsAt(receiver, cluster);
    int termBytes = Math.min(here.termBytes(), there.termBytes());
    if (!sender.sharesDriverWith(receiver)) {
      // A stream carries at most one window, half a term, per round trip. Twice the bandwidth-delay
      // product also covers queues, and status messages that lag by a quarter of the window.
      long wantedBytes = 4 * PLANNED_BYTES_PER_MS * TimeUnit.NANOSECONDS.toMillis(tcpRoundTripNs);
      int longest = Math.min(here.longestRemoteTermBytes(), there.longestRemoteTermBytes());
      termBytes = Math.min(termBytes, TransportBudget.TERM_BYTES);
      while (termBytes < wantedBytes && termBytes < longest) {
        termBytes *= 2;
      }
    }
    return plan(sender, receiver, here.layout().coarser(there.layout()), termBytes);
  }

  private static LogPlan plan(Route sender, Route receiver, LogLayout layout, int termBytes) {
    return new LogPlan(
        sender.exchangesWith(receiver) ? LogLayout.PER_NODE : layout,
        sender.use().occupied(),
        receiver.use().occupied(),
        termBytes);
  }

  private static Limits limitsAt(Route node, Collection<Route> cluster) {
    List<Route> local = cluster.stream().filter(node::sharesDriverWith).toList();
    List<Route> remote = cluster.stream().filter(other -> !node.sharesDriverWith(other)).toList();
    TransportBudget budget = new TransportBudget(node.availableBytes());
    long leftBytes = budget.bytesBesideOwnLogs(local.stream().map(Route::lanes).toList());
    long budgetBytes = TransportBudget.logBudgetBytes(leftBytes);
    long missingBytes = 0;
    for (LogLayout layout : LogLayout.values()) {
      long localLogs = logs(local, local, layout);
      long remoteLogs = logs(local, remote, layout) + logs(remote, local, layout);
      long logs = localLogs + remoteLogs;
      missingBytes = logs * logBytes(MIN_TERM_BYTES) - leftBytes;
      if (layout == LogLayout.PER_PAIR
          ? TransportBudget.allowsPairs(logs, budgetBytes)
          : missingBytes <= 0) {
        int termBytes =
            shortenedTermBytes(budget.longestTermBytes(node.lanes()), logs, budgetBytes);
        long remoteBytes = budgetBytes - localLogs * logBytes(termBytes);
        return new Limits(
            layout, termBytes, shortenedTermBytes(MAX_TCP_TERM_BYTES, remoteLogs, remoteBytes));
      }
    }
    throw new DataPlaneException(
        String.format(
            Locale.ROOT,
            "the media driver's directory of node %s has %d MiB free, and a cluster of %d nodes"
                + " needs at least %d MiB there: start the node with a larger /dev/shm or"
                + " --aeron-directory",
            node.node(),
            node.availableBytes() >> 20,
            cluster.size(),
            TransportBudget.ceilMib(node.availableBytes() + missingBytes)));
  }

  private static long logs(List<Route> senders, List<Route> receivers, LogLayout layout) {
    long logs = 0;
    for (Route sender : senders) {
      for (Route receiver : receivers) {
        logs += sender.equals(receiver) ? 0 : plan(sender, receiver, layout, MIN_TERM_BYTES).logs();
      }
    }
    return logs;
  }
}

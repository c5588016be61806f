package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.tls.ReloadingIdentity;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.ProcessMemory;
import dev.starling.summary.NodeDeparture;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemEpochClock;

/**
 * The live page of a long-running node, which shows its cluster and the current run. The page
 * survives restarts of the node. Called by the node's thread; status updates arrive on the polling
 * thread.
 */
public final class ClusterPage implements AutoCloseable {
  private static final String NO_RUN = "no run is active";

  private final String cluster;
  private final boolean isGroup;
  private final RunBoard board;
  private final WatchServer server;
  private final AtomicReference<Runnable> endRun = new AtomicReference<>(() -> {});
  private ClusterPoll poll;
  private ReloadingIdentity identity;

  /** Accessed by the polling thread, which is replaced when the node restarts. */
  private String runId = "";

  private double shownSeconds;
  private int departures;

  private ClusterPage(String cluster, boolean isGroup, InetSocketAddress address) {
    this.cluster = cluster;
    this.isGroup = isGroup;
    board = new RunBoard(facts(0, ""));
    server = WatchServer.start(address, board, () -> endRun.get().run());
  }

  /**
   * Starts serving the page.
   *
   * @param cluster the cluster's name
   */
  public static ClusterPage open(InetSocketAddress address, String cluster) {
    return new ClusterPage(cluster, false, address);
  }

  /** Starts serving the page of a group of external learners, which only their trainers stop. */
  public static ClusterPage ofGroup(InetSocketAddress address, String group) {
    return new ClusterPage(group, true, address);
  }

  /** Returns the URL to open in a browser. */
  public String url() {
    return server.url();
  }

  /**
   * Exports the expiry of the node's certificate as a metric, following renewals of the files.
   *
   * @throws dev.starling.cluster.NodeException if the files are not usable
   */
  public synchronized void exportExpiryOf(TlsSettings files) {
    // The node's TLS engine logs the warnings.
    identity = new ReloadingIdentity(files, now(), warning -> {});
    updateExpiry();
  }

  private synchronized void updateExpiry() {
    if (identity != null) {
      board.setCertificateExpiry(identity.current(now()).expiry());
    }
  }

  /**
   * Starts polling a node, in place of any previous one.
   *
   * @param status fetches the status; may throw or block for some seconds
   * @param stop stops the run with the given id early, keeping its result
   */
  public void follow(Supplier<ClusterStatus> status, Consumer<String> stop) {
    CloseHelper.close(poll);
    poll = ClusterPoll.start(status, next -> show(next, stop), board::onSilence);
  }

  private synchronized void show(ClusterStatus status, Consumer<String> stop) {
    updateExpiry();
    board.add(status);
    if (!status.runId().equals(runId)) {
      runId = status.runId();
      shownSeconds = -1;
      departures = 0;
      if (!runId.isEmpty()) {
        board.clear();
        board.know(facts(status.learners(), "run " + runId));
      }
    }
    // Rebind on every poll: a restarted node has a new stop callback for the same run.
    String shown = runId;
    endRun.set(() -> stop.accept(shown));
    board.enter(
        runId.isEmpty() ? NO_RUN : status.phase().toLowerCase(Locale.ROOT),
        !status.progress().isEmpty() && !runId.isEmpty());
    if (isGroup) {
      board.know(facts(status.learners(), "external learners"));
      board.forbidStop();
    }
    for (; !runId.isEmpty() && departures < status.departures().size(); departures++) {
      NodeDeparture gone = status.departures().get(departures);
      board.add(gone.atSeconds(), gone.text());
    }
    for (RunProgress progress : status.progress()) {
      if (progress.elapsedSeconds() > shownSeconds) {
        shownSeconds = progress.elapsedSeconds();
        board.add(progress);
        board.add(MetricsRow.of(progress, status.learners(), ProcessMemory.now()));
      }
    }
  }

  private RunFacts facts(int learners, String run) {
    return new RunFacts((isGroup ? "group " : "cluster ") + cluster, learners, List.of(run));
  }

  @Override
  public void close() {
    CloseHelper.close(poll);
    server.close();
  }

  private static Instant now() {
    return Instant.ofEpochMilli(SystemEpochClock.INSTANCE.time());
  }
}

package dev.starling.ops.nodes;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.joining.DownedWhileJoining;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.membership.NodeEnd;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.tls.Token;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.terminal.Console;
import dev.starling.run.InputLogs;
import dev.starling.timeline.Timeline;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs a cluster node until it shuts down, and restarts it after it has been downed, since a downed
 * node can rejoin only as a new member. Not thread-safe.
 */
public final class LongRunningNode {
  private static final long OBSERVE_SECONDS = 2;

  private final NodeSettings settings;
  private final RejoinList rejoinList;
  private final Console console;
  private final Interruption interruption;
  private final Timeline timeline;
  private final Consumer<ClusterNode> whenUp;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final Set<String> said = new HashSet<>();
  private List<HostPort> others = List.of();

  /**
   * The reason why the node stopped.
   *
   * @param fault the fatal error; null if the node stopped for another reason
   */
  private record Event(NodeEnd end, Throwable fault) {}

  /**
   * @param timeline receives the lanes' trace spans
   * @param whenUp called with the node after each start
   */
  public LongRunningNode(
      NodeSettings settings,
      Console console,
      Interruption interruption,
      Timeline timeline,
      Consumer<ClusterNode> whenUp) {
    this.timeline = timeline;
    this.whenUp = whenUp;
    this.settings = settings;
    this.console = console;
    this.interruption = interruption;
    rejoinList = new RejoinList(SeedList.DNS, settings.joins(), settings.address());
  }

  /** Blocks until the node has stopped and will not restart. */
  public ExitCode run() throws InterruptedException {
    Event event = firstRun();
    while (comesBack(event.end()) && !interruption.isRequested()) {
      event = comeBack(event.end());
    }
    if (event.fault() instanceof DataPlaneException known) {
      throw known;
    }
    if (event.fault() != null) {
      throw new RunFailedException("the node failed: " + event.fault(), event.fault());
    }
    return switch (event.end()) {
      case LEFT, TAKEN_FOR_DEAD, YIELDED -> ExitCode.OK;
      case REFUSED -> ExitCode.ENVIRONMENT;
      case BROKEN -> ExitCode.FAILED;
    };
  }

  private static boolean comesBack(NodeEnd end) {
    return end == NodeEnd.TAKEN_FOR_DEAD || end == NodeEnd.YIELDED;
  }

  private Event comeBack(NodeEnd end) throws InterruptedException {
    List<HostPort> ways = end == NodeEnd.TAKEN_FOR_DEAD ? rejoinList.entries() : others;
    sayOnce(
        (end == NodeEnd.TAKEN_FOR_DEAD
                ? "the cluster marked this node as down"
                : "another partition of the cluster is reachable")
            + ": restarting"
            + (others.isEmpty() ? "" : ", joining " + ways));
    try {
      return runOnce(
          settings.withJoins(ways).withAwaitsSeeds(false).withLateSeed(Optional.empty()));
    } catch (NodeException unreachable) {
      sayOnce("cannot rejoin yet, retrying: " + unreachable.getMessage());
      return new Event(NodeEnd.TAKEN_FOR_DEAD, null);
    }
  }

  private Event firstRun() throws InterruptedException {
    while (true) {
      try {
        return runOnce(settings);
      } catch (DownedWhileJoining downed) {
        if (interruption.isRequested() || !settings.mayBeListed()) {
          throw downed;
        }
        sayOnce(downed.getMessage() + ": restarting");
      }
    }
  }

  private Event awaitEnd(ClusterNode node) throws InterruptedException {
    Event event = null;
    while (event == null) {
      rejoinList.observe(node.others());
      event = events.poll(OBSERVE_SECONDS, TimeUnit.SECONDS);
    }
    return event;
  }

  private Event runOnce(NodeSettings with) throws InterruptedException {
    events.clear();
    interruption.endAfter(() -> {});
    try (ClusterNode node =
        ClusterNode.start(
            with,
            InputLogs.NONE,
            timeline,
            Optional.empty(),
            fault -> events.add(new Event(NodeEnd.BROKEN, fault)))) {
      said.clear();
      node.whenEnded().thenAccept(end -> events.add(new Event(end, null)));
      // Install the handler before announcing the node: a reader of the announcement may send a
      // signal immediately.
      interruption.answerWith(node::leave);
      if (interruption.isRequested()) {
        node.leave();
      }
      tell(node);
      whenUp.accept(node);
      Event event = awaitEnd(node);
      interruption.note();
      others = node.others();
      if (comesBack(event.end())) {
        rejoinList.observe(others);
      }
      return event;
    }
  }

  private void tell(ClusterNode node) {
    if (!settings.standing()) {
      // A private node accepts neither joins nor external submissions.
      return;
    }
    say(
        "node %s of cluster %s: control %s/tcp, data %s, %d %s"
            .formatted(
                settings.name(),
                settings.cluster(),
                node.address(),
                String.join(" and ", node.dataAddresses()),
                settings.lanes(),
                settings.lanes() == 1 ? "lane" : "lanes"));
    tellCommands(node.address() + nameOption());
  }

  /** Prints the commands for other machines. Only a terminal gets the token; a log does not. */
  private void tellCommands(String target) {
    boolean showsToken = console.isTerminal() && console.isOneFile();
    String prefix = "";
    String suffix = "";
    if (settings.tls() instanceof Token token) {
      // Unlike an option, an assignment does not appear in the list of processes.
      prefix = Token.VARIABLE + "=" + (showsToken ? token.reveal() : "TOKEN") + " ";
      if (!showsToken) {
        say("TOKEN stands for what 'starling token' prints here, from " + token.source());
      }
    } else {
      suffix = " --tls DIR";
      say("DIR stands for that machine's or person's own certificate; see 'starling certificate'");
    }
    say("add nodes with: " + prefix + "starling node --join " + target + suffix);
    say("submit a run with: " + prefix + "starling train --cluster " + target + suffix);
  }

  private String nameOption() {
    return settings.cluster().equals(NodeSettings.DEFAULT_CLUSTER)
        ? ""
        : " --cluster-name " + settings.cluster();
  }

  /** Prints a line only once, however many retries repeat it. */
  private void sayOnce(String line) {
    if (said.add(line)) {
      say(line);
    }
  }

  private void say(String line) {
    console.println("starling: " + line);
  }
}

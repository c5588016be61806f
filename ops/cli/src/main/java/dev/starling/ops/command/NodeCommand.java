package dev.starling.ops.command;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.membership.OnSplit;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.ops.launch.LogLevels;
import dev.starling.ops.launch.ParentWatch;
import dev.starling.ops.launch.VersionLines;
import dev.starling.ops.nodes.JoinList;
import dev.starling.ops.nodes.LaneCount;
import dev.starling.ops.nodes.LocalAddress;
import dev.starling.ops.nodes.LongRunningNode;
import dev.starling.ops.nodes.NearbyNodes;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.options.TimelineOption;
import dev.starling.ops.options.TlsOptions;
import dev.starling.ops.options.WebOption;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.training.TimelineOutput;
import dev.starling.ops.web.ClusterPage;
import dev.starling.timeline.Timeline;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling node}: runs one node of a long-running cluster until it is stopped. */
@Command(
    name = "node",
    header = "Starts a node of a cluster, which stays and takes part in every run.",
    description = {
      "",
      "All nodes can have the same list of nodes to --join, and may start in any order. Or the"
          + " first has none and forms the cluster, and every other joins it by any node that is"
          + " there. Runs are then submitted with starling train --cluster HOST:PORT, from any"
          + " machine that the nodes can reach.",
      ""
    },
    abbreviateSynopsis = true,
    mixinStandardHelpOptions = true,
    versionProvider = VersionLines.class,
    footer = {
      "",
      "Examples:",
      "  starling node --bind 10.0.0.1 --join 10.0.0.1,10.0.0.2,10.0.0.3",
      "  starling node --bind 10.0.0.1",
      "  starling node --bind 10.0.0.2 --join 10.0.0.1",
      "  starling node --bind 10.0.0.3 --join 10.0.0.1 --name ward-3 --data /srv/ward-3",
      "  starling node --discover lab",
      "  starling status --cluster 10.0.0.1",
      "",
      "Ctrl-C lets the node leave: its learners go on elsewhere. Pressed again it ends at once."
    })
public final class NodeCommand implements Callable<Integer> {
  private final Console console;
  private final Interruption interruption;

  @Option(
      names = "--bind",
      paramLabel = "HOST[:PORT]",
      description =
          "Address of this machine that the other nodes can reach, and perhaps what --port says."
              + " Default: the one by which it reaches others.")
  private String bind;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "" + NodePorts.DEFAULT_CONTROL,
      description = "TCP port of the control plane; 0 takes a free one. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--data-port",
      paramLabel = "PORT",
      description =
          "UDP port at which models of other machines arrive; 0 takes a free one. Default: the"
              + " port after --port.")
  private Integer dataPort;

  @Option(
      names = "--join",
      paramLabel = "HOST[:PORT]",
      split = ",",
      description =
          "Nodes of the cluster to join, with commas between them; one of them has to answer. When"
              + " this node is in the list too, it waits for the others, and forms the cluster with"
              + " them once more than half of the list is there.")
  private List<String> joins = List.of();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the node in logs and reports. Default: its address.")
  private String name;

  @Option(
      names = "--cluster-name",
      paramLabel = "NAME",
      defaultValue = ClusterOption.DEFAULT_NAME,
      description = "Name that all nodes of one cluster share. Default: ${DEFAULT-VALUE}.")
  private String cluster;

  @Option(
      names = "--lanes",
      paramLabel = "N",
      description =
          "Threads that run learners. Default: one per core but one, or as many as the transport has room for.")
  private Integer lanes;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Where this node finds data. For runs with data.placement = local: a folder with one"
              + " labelled set (train-images-idx3-ubyte and train-labels-idx1-ubyte, or one .csv,"
              + " .libsvm or .svm file) that only this node trains on. This trusts whoever"
              + " submits runs: the models can reveal single rows. For all runs: where the file or folder that"
              + " data.source names is looked for, by its own name, when it is not where the run"
              + " says.")
  private Path data;

  @Option(
      names = "--full-errors",
      description =
          "Sends error messages in full to the submitter and other nodes, although they can quote"
              + " this node's files. Without it, they stay in this node's log.")
  private boolean fullErrors;

  @Option(
      names = "--on-split",
      paramLabel = "stop|continue",
      defaultValue = "stop",
      description =
          "When nodes cannot reach each other: stop lets the larger part go on (of two equal ones"
              + " that with the lowest address) and the other wait until it can join again;"
              + " continue lets each go on alone, until the smaller part can join the larger again."
              + " Default: ${DEFAULT-VALUE}.")
  private OnSplit onSplit;

  @Option(
      names = "--mtu",
      paramLabel = "BYTES",
      defaultValue = "" + DataPlane.DEFAULT_UDP_MTU_BYTES,
      description =
          "Largest packet to another machine, from 512 to 65504; more is faster where the network"
              + " takes it (8192 with jumbo frames). Default: ${DEFAULT-VALUE}.")
  private int mtu;

  @Option(
      names = "--aeron-directory",
      paramLabel = "DIR",
      description = "Where the media driver keeps its files. Default: /dev/shm where there is one.")
  private Path aeronDirectory;

  @Option(
      names = "--discover",
      paramLabel = "NAME",
      description =
          "Finds the other nodes that were started with this name on the same network, and is found"
              + " by them; the name is that of the cluster.")
  private String discover;

  @Mixin private TlsOptions tls;

  @Mixin private WebOption web;

  @Mixin private TimelineOption timeline;

  @Option(
      names = "--ends-with-input",
      hidden = true,
      description = "Ends when standard input does: so a child outlives no parent.")
  private boolean endsWithInput;

  public NodeCommand(Console console, Interruption interruption) {
    this.console = console;
    this.interruption = interruption;
  }

  @Override
  public Integer call() throws InterruptedException {
    JvmFlags.require();
    LogLevels.ofNode();
    if (endsWithInput) {
      ParentWatch.start(System.in, interruption);
    }
    takePortOfBind();
    if (discover == null) {
      return run(settings(cluster, List.of()));
    }
    if (port == 0) {
      throw new IllegalArgumentException(
          "--discover needs a --port that others can be told: not 0");
    }
    try (NearbyNodes nearby = NearbyNodes.find(discover, new HostPort(host(), port), console)) {
      return run(settings(discover, nearby.seeds()));
    }
  }

  private int run(NodeSettings settings) throws InterruptedException {
    try (TimelineOutput output =
        TimelineOutput.ofLanes(console, timeline.file(Path.of("")), settings.name())) {
      return run(settings, output.timeline());
    }
  }

  private int run(NodeSettings settings, Timeline lanes) throws InterruptedException {
    if (web.address().isEmpty()) {
      return new LongRunningNode(settings, console, interruption, lanes, node -> {}).run().number();
    }
    try (ClusterPage page = ClusterPage.open(web.address().get(), settings.cluster())) {
      settings.tls().ifPresent(page::exportExpiryOf);
      console.result().println("starling: watch it at " + page.url());
      return new LongRunningNode(
              settings,
              console,
              interruption,
              lanes,
              node -> page.follow(node::status, node::endRun))
          .run()
          .number();
    }
  }

  private void takePortOfBind() {
    if (bind == null) {
      return;
    }
    HostPort typed = HostPort.parse(bind, NodePorts.DEFAULT_CONTROL);
    bind = typed.host();
    if (typed.port() == NodePorts.DEFAULT_CONTROL) {
      return;
    }
    if (port != NodePorts.DEFAULT_CONTROL && port != typed.port()) {
      throw new IllegalArgumentException(
          "--bind " + typed + " and --port " + port + " name two ports: leave one away");
    }
    port = typed.port();
  }

  private String host() {
    if (bind == null) {
      return LocalAddress.outward();
    }
    if (!LocalAddress.canBind(bind)) {
      throw new IllegalArgumentException(
          "--bind " + bind + " is not an address of this machine: starling doctor lists those");
    }
    return bind;
  }

  private Path driverParent() {
    return aeronDirectory == null ? EmbeddedDriver.defaultParent() : aeronDirectory;
  }

  private int defaultLanes(String clusterName, String host) {
    LaneCount count = LaneCount.ofClusterNode(driverParent(), clusterName, host);
    count.note(driverParent()).ifPresent(note -> console.people().println("starling: " + note));
    return count.lanes();
  }

  private NodeSettings settings(String clusterName, List<HostPort> found) {
    String host = host();
    List<HostPort> ways = new ArrayList<>(JoinList.parse(joins, host, port));
    ways.addAll(found);
    return new NodeSettings(
            clusterName,
            Optional.ofNullable(name)
                .orElseGet(() -> new HostPort(host, Math.max(1, port)).toString()),
            host,
            port,
            Optional.ofNullable(dataPort).orElseGet(() -> port == 0 ? 0 : NodePorts.data(port)),
            lanes == null ? defaultLanes(clusterName, host) : lanes,
            Optional.ofNullable(data),
            driverParent(),
            mtu,
            true,
            ways,
            onSplit,
            tls.settings(),
            ConfigFactory.empty())
        .withFullErrors(fullErrors);
  }
}

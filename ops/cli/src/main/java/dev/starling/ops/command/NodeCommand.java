package dev.starling.ops.command;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.check.Check;
import dev.starling.cluster.AdvertisedAddress;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.TcpPort;
import dev.starling.cluster.aeron.UdpMtu;
import dev.starling.cluster.client.Owner;
import dev.starling.cluster.files.DataCache;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.measure.NodeStrength;
import dev.starling.cluster.membership.OnSplit;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.reporter.StoreDirectory;
import dev.starling.cluster.site.Credentials;
import dev.starling.cluster.site.SiteNode;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.config.IdleKey;
import dev.starling.keys.Keys;
import dev.starling.ops.launch.LogLevels;
import dev.starling.ops.launch.ParentWatch;
import dev.starling.ops.launch.Signals;
import dev.starling.ops.local.LocalJvm;
import dev.starling.ops.local.LocalParent;
import dev.starling.ops.nodes.JitWarmUp;
import dev.starling.ops.nodes.JoinList;
import dev.starling.ops.nodes.LaneCount;
import dev.starling.ops.nodes.LocalAddress;
import dev.starling.ops.nodes.LongRunningNode;
import dev.starling.ops.nodes.LoopbackWarning;
import dev.starling.ops.nodes.NearbyNodes;
import dev.starling.ops.options.AdvertiseOptions;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.options.TimelineOption;
import dev.starling.ops.options.TlsOptions;
import dev.starling.ops.options.TransportOptions;
import dev.starling.ops.options.WebOption;
import dev.starling.ops.process.Versions;
import dev.starling.ops.sites.RunningSite;
import dev.starling.ops.training.TimelineOutput;
import dev.starling.ops.web.ClusterPage;
import dev.starling.platform.Platform;
import dev.starling.site.SiteDirectory;
import dev.starling.timeline.Timeline;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling node}: runs one node of a long-running cluster until it is stopped. */
@Command(
    name = "node",
    header = "Starts a long-running cluster node, which takes part in every run.",
    description = {
      "",
      "Give all nodes the same --join list and start them in any order. Alternatively,"
          + " start the first node without --join to form the cluster, and let each other"
          + " node join through any member. Then submit runs with 'starling train --cluster"
          + " HOST:PORT' from any machine that the nodes can reach.",
      "",
      "Without certificates, all nodes and submitters need one token; see 'starling token'. In a terminal, a node prints the commands that pass it to another machine.",
      ""
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  starling node --bind 10.0.0.1 --join 10.0.0.1,10.0.0.2,10.0.0.3",
      "  starling node --bind 10.0.0.1",
      "  starling node --bind 10.0.0.2 --join 10.0.0.1",
      "  starling node --bind 10.0.0.3 --join 10.0.0.1 --name ward-3 --data /srv/ward-3",
      "  starling node --bind 192.168.1.5 --advertise 203.0.113.7 --join 203.0.113.9",
      "  starling node --site /srv/hospital --join 10.0.0.1",
      "  starling node --discover lab",
      "  starling status --cluster 10.0.0.1",
      "",
      "Ctrl-C leaves the cluster gracefully and moves the node's learners to other"
          + " nodes. A second Ctrl-C exits immediately."
    })
public final class NodeCommand extends BaseCommand implements Callable<Integer> {
  private static final List<String> IDLE_AT_A_SITE =
      List.of(
          "--data-port",
          "--advertise-data-port",
          "--transport",
          "--mtu",
          "--aeron-directory",
          "--lanes",
          "--on-split",
          "--timeline",
          "--data-cache",
          "--data-cache-size");

  @Option(
      names = "--bind",
      paramLabel = "HOST[:PORT]",
      description =
          "Address of this machine at which the node listens, optionally with the port of"
              + " --port. Default: the address that this machine uses to reach the nodes of --join, or else that of its default route.")
  private String bind;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "" + NodePorts.DEFAULT_CONTROL,
      description =
          "TCP port of the control plane; 0 selects a free port. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--data-port",
      paramLabel = "PORT",
      description =
          "UDP port of the data plane, which receives models from other machines; 0"
              + " selects a free port. The TCP data port is "
              + TcpPort.OFFSET
              + " higher. Default: the port after --port.")
  private Integer dataPort;

  @Option(
      names = "--join",
      paramLabel = "HOST[:PORT]",
      split = ",",
      description =
          "Comma-separated seed nodes of the cluster to join; at least one must"
              + " respond. If this node is in the list, it waits for the others and forms the"
              + " cluster once a majority of the list is up.")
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
          "Number of worker threads (lanes) that run learners. Default: one per core, or fewer if"
              + " the transport buffers do not fit. Among several nodes, only primal-gossip uses"
              + " the last core.")
  private Integer lanes;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "This node's data directory. With data.placement = local, it holds one"
              + " labelled data set (train-images-idx3-ubyte and train-labels-idx1-ubyte, or"
              + " one .csv, .libsvm or .svm file) that only this node trains on. You must"
              + " trust whoever submits runs, because models can reveal individual rows. In"
              + " any run, if the path in data.source does not exist on this node, its file"
              + " name is looked up in this directory.")
  private Path data;

  @Option(
      names = "--share-data",
      description =
          "Lets anyone who can submit a run download the files in --data, so that a submitter needs no copy of its own.")
  private boolean sharesData;

  @Option(
      names = "--data-cache",
      paramLabel = "DIR",
      description =
          "Directory for the data that 'starling train --send-data' sends. Default: starling/received in $XDG_CACHE_HOME or ~/.cache.")
  private Path dataCache;

  @Option(
      names = "--data-cache-size",
      paramLabel = "SIZE",
      defaultValue = "10GB",
      description =
          "Most sent data that this node keeps; the least recently used are deleted first. 0 forbids --send-data. Default: ${DEFAULT-VALUE}.")
  private String dataCacheSize;

  @Option(
      names = "--submitted-code",
      paramLabel = "accept|refuse",
      description =
          "Whether runs may have Python code, which has all rights of the node's user. Default:"
              + " refuse with certificates or --data, else accept. A site always refuses.")
  private SubmittedCode submittedCode;

  private enum SubmittedCode {
    ACCEPT,
    REFUSE
  }

  @Option(
      names = "--site",
      paramLabel = "DIR",
      description =
          "Runs the node as a site, which need not trust the submitter. DIR holds train.csv, and"
              + " optionally test.csv, the policy site.conf and the site's certificate. The site"
              + " takes part only in runs of 'starling train --sites' that its policy allows, and"
              + " writes models, reports and audit.jsonl below DIR. A site uses --port alone, and waits"
              + " for its seeds for any time; the options of the data plane, --lanes, --on-split and"
              + " --timeline have no effect.")
  private Path site;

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
          "Behaviour in a network partition (split brain). stop: the majority continues"
              + " (in a tie, the side with the lowest address) and the other side waits until"
              + " it can rejoin. continue: both sides continue until the smaller one can"
              + " rejoin the larger. Default: ${DEFAULT-VALUE}.")
  private OnSplit onSplit;

  @Mixin private TransportOptions transport;

  @Option(
      names = "--aeron-directory",
      paramLabel = "DIR",
      description =
          "Directory for the files of Aeron's media driver. Default: /dev/shm if it exists.")
  private Path aeronDirectory;

  @Option(
      names = "--discover",
      paramLabel = "NAME",
      description =
          "Discovers, by multicast DNS, the nodes on the local network that were"
              + " started with the same NAME. NAME is also the cluster name.")
  private String discover;

  @Mixin private AdvertiseOptions advertise;

  @Mixin private TlsOptions tls;

  @Mixin private WebOption web;

  @Mixin private TimelineOption timeline;

  @Option(
      names = "--ends-with-input",
      hidden = true,
      description =
          "Exits when standard input closes, so that a child process cannot outlive its"
              + " parent. Ignores SIGINT, SIGTERM and SIGHUP.")
  private boolean endsWithInput;

  @Option(
      names = "--local-entry",
      hidden = true,
      description =
          "With --ends-with-input, makes the node a child of 'starling local' that forms or joins"
              + " its cluster.")
  private LocalParent.Entry localEntry;

  private final LocalParent parent = new LocalParent();

  @Override
  public Integer call() throws InterruptedException {
    JvmFlags.require();
    LogLevels.ofNode();
    if (endsWithInput) {
      ParentWatch.start(System.in, parent::onLine, interruption);
      Signals.leaveToParent();
    }
    if (sharesData && data == null) {
      throw new IllegalArgumentException("--share-data needs --data DIR, the directory to share");
    }
    takePortOfBind();
    if (discover == null) {
      return run(cluster, List.of());
    }
    Check.argument(port != 0, "--discover needs a fixed --port to announce, not 0");
    Check.argument(
        advertised().isEmpty(),
        "--discover finds nodes on the local network only: with --advertise, use --join");
    try (NearbyNodes nearby = NearbyNodes.find(discover, new HostPort(host(), port), console)) {
      return run(discover, nearby.seeds());
    }
  }

  private int run(String clusterName, List<HostPort> found) throws InterruptedException {
    return site == null
        ? run(settings(clusterName, found))
        : runSite(siteSettings(clusterName, found));
  }

  private int runSite(SiteNode.Settings settings) {
    console.warn(
        spec.commandLine().getParseResult().matchedOptions().stream()
            .filter(option -> IDLE_AT_A_SITE.contains(option.longestName()))
            .map(option ->
                IdleKey.of(
                        option.longestName(),
                        String.join(",", option.stringValues()),
                        "a site trains its own table on one thread, and uses only --port")
                    .warning())
            .toList());
    if (web.address().isEmpty()) {
      return RunningSite.run(settings, console, interruption, node -> {}).number();
    }
    try (ClusterPage page = ClusterPage.open(web.address().get(), settings.cluster())) {
      settings.credentials().settings().ifPresent(page::exportExpiryOf);
      console.println("starling: watch it at " + page.url());
      // Only its submitter stops a run among sites, so the page's button has no effect.
      return RunningSite.run(
              settings, console, interruption, node -> page.follow(node::status, runId -> {}))
          .number();
    }
  }

  private int run(NodeSettings unmeasured) throws InterruptedException {
    if (localEntry != null) {
      // Its only run is waiting, and would lose more time to the warm-up than it gains.
      return runWithTimeline(parent.adapt(unmeasured, localEntry));
    }
    Thread warmUp = JitWarmUp.start();
    // A child process joins meanwhile, because its run is already waiting.
    if (!endsWithInput) {
      warmUp.join();
    }
    // The children of one process share a machine, so their speeds need no comparing.
    NodeSettings settings =
        endsWithInput
            ? unmeasured
            : unmeasured.withOperationsPerSecond(NodeStrength.speed(SystemNanoClock.INSTANCE));
    try {
      return runWithTimeline(settings);
    } finally {
      // The process must not unload BLAS while the simulation is calling it.
      warmUp.join();
    }
  }

  private int runWithTimeline(NodeSettings settings) throws InterruptedException {
    try (TimelineOutput output =
        TimelineOutput.ofLanes(console, timeline.file(Path.of("")), settings.name())) {
      return run(settings, output.timeline());
    }
  }

  private int run(NodeSettings settings, Timeline lanes) throws InterruptedException {
    if (web.address().isEmpty()) {
      return new LongRunningNode(settings, console, interruption, lanes, this::tellParent)
          .run()
          .number();
    }
    try (ClusterPage page = ClusterPage.open(web.address().get(), settings.cluster())) {
      settings.tls().certificates().ifPresent(page::exportExpiryOf);
      console.println("starling: watch it at " + page.url());
      return new LongRunningNode(
              settings,
              console,
              interruption,
              lanes,
              node -> page.follow(node::status, id -> node.stopRun(id, Owner.of(settings.tls()))))
          .run()
          .number();
    }
  }

  private void tellParent(ClusterNode node) {
    if (endsWithInput) {
      parent.whenToldToEnd().thenRun(node::endWithCluster);
      console.println(LocalJvm.READY + node.address());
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
          "--bind " + typed + " and --port " + port + " specify different ports: remove one");
    }
    port = typed.port();
  }

  private String host() {
    if (bind == null) {
      boolean isUncertified =
          site != null && tls.settings().or(() -> TlsSettings.in(site)).isEmpty();
      return isUncertified ? Keys.LOOPBACK_HOST : LocalAddress.towards(joins);
    }
    Check.argument(
        LocalAddress.canBind(bind),
        "--bind %s is not an address of this machine: starling doctor lists its addresses",
        bind);
    return bind;
  }

  private Path driverParent() {
    return aeronDirectory == null ? EmbeddedDriver.defaultParent() : aeronDirectory;
  }

  private LaneCount defaultLanes(String clusterName, String host) {
    LaneCount count = LaneCount.ofClusterNode(driverParent(), clusterName, host);
    count.note(driverParent()).ifPresent(console::note);
    return count;
  }

  private static Path resultsOf(String clusterName, String nodeName) {
    return Platform.userDirectory(System.getenv(), "XDG_STATE_HOME", ".local/state")
        .resolve(Path.of("results", clusterName, nodeName.replaceAll("[^\\w-]", "_")));
  }

  private long dataCacheBytes() {
    try {
      return ConfigValueFactory.fromAnyRef(dataCacheSize)
          .atKey("size")
          .getMemorySize("size")
          .toBytes();
    } catch (ConfigException | IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "--data-cache-size must be a size such as 500MB or 20GB, or 0, was '"
              + dataCacheSize
              + "'",
          invalid);
    }
  }

  private int dataPort() {
    return Optional.ofNullable(dataPort).orElseGet(() -> port == 0 ? 0 : NodePorts.data(port));
  }

  private Optional<AdvertisedAddress> advertised() {
    return advertise.address(port, dataPort());
  }

  private List<HostPort> seeds(String host, List<HostPort> found) {
    Optional<HostPort> outside = advertised().map(AdvertisedAddress::control);
    List<HostPort> seeds =
        new ArrayList<>(
            JoinList.parse(
                joins,
                outside.map(HostPort::host).orElse(host),
                outside.map(HostPort::port).orElse(port)));
    seeds.addAll(found);
    // Behind a tunnel, others do reach a loopback address.
    if (bind != null && outside.isEmpty()) {
      console.warn(
          LoopbackWarning.of(new HostPort(host, Math.max(1, port)), seeds, SeedList.DNS).stream()
              .toList());
    }
    return seeds;
  }

  private NodeSettings settings(String clusterName, List<HostPort> found) {
    String host = host();
    HostPort address =
        advertised().map(AdvertisedAddress::control).orElse(new HostPort(host, Math.max(1, port)));
    Optional<LaneCount> byDefault =
        lanes == null ? Optional.of(defaultLanes(clusterName, host)) : Optional.empty();
    String nodeName = name == null ? address.toString() : name;
    return NodeSettings.builder(clusterName, nodeName, host)
        .port(port)
        .dataPort(dataPort())
        .lanes(byDefault.map(LaneCount::lanes).orElse(lanes))
        .extraLanes(byDefault.map(LaneCount::extraLanes).orElse(0))
        .data(Optional.ofNullable(data))
        .sharesData(sharesData)
        .codeChoice(Optional.ofNullable(submittedCode).map(SubmittedCode.ACCEPT::equals))
        .dataCache(dataCache == null ? DataCache.defaultRoot() : dataCache)
        .dataCacheBytes(dataCacheBytes())
        // A node with a random port and no name is not meant to come back.
        .results(
            Optional.of(resultsOf(clusterName, nodeName))
                .filter(any -> !endsWithInput && (name != null || port != 0))
                .map(name == null ? StoreDirectory::claim : StoreDirectory::claimNamed))
        .awaitsSeeds(!endsWithInput)
        .aeronDirectory(driverParent())
        .mtu(transport.mtuBytes().orElseGet(() -> UdpMtu.ofInterface(host)))
        .transport(transport.choice())
        .joins(seeds(host, found))
        .onSplit(onSplit)
        .tls(TlsCredential.orToken(tls.settings()))
        .redactsErrors(!fullErrors)
        .advertised(advertised())
        .build();
  }

  private SiteNode.Settings siteSettings(String clusterName, List<HostPort> found) {
    if (data != null || fullErrors || submittedCode == SubmittedCode.ACCEPT) {
      throw new IllegalArgumentException(
          (fullErrors ? "--full-errors" : data != null ? "--data" : "--submitted-code accept")
              + " trusts the submitter, and cannot be combined with --site");
    }
    NodeSettings.requireClusterName(clusterName);
    String host = host();
    Optional<HostPort> outside = advertised().map(AdvertisedAddress::control);
    Credentials credentials =
        new Credentials(TlsCredential.orToken(tls.settings().or(() -> TlsSettings.in(site))));
    credentials.requireOfSite(host, outside.map(HostPort::host).orElse(host));
    return new SiteNode.Settings(
        new SiteDirectory(site, SystemEpochClock.INSTANCE, RunningSite.EXPORTS),
        credentials,
        Versions.starling(),
        clusterName,
        nameOf(credentials),
        host,
        port,
        outside,
        seeds(host, found));
  }

  /** Returns the name in the site's certificate, or else --name, or else that of its directory. */
  private String nameOf(Credentials credentials) {
    Optional<String> certified = credentials.name();
    if (name != null && !certified.orElse(name).equals(name)) {
      throw new IllegalArgumentException(
          "--name is %s, but the site's certificate names %s: remove --name"
              .formatted(name, certified.get()));
    }
    String directory = String.valueOf(site.toAbsolutePath().normalize().getFileName());
    return certified.orElse(name == null ? directory.replaceAll("[^\\w.-]", "-") : name);
  }
}

package dev.starling.ops.command;

import dev.starling.cluster.Futures;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.joining.SiteFoundException;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.FaultKind;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.EarlyActorSystem;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.cluster.site.Credentials;
import dev.starling.cluster.site.Party;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.config.Hardware;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.config.Sharding;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.options.SiteSelectionOptions;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.process.Versions;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.resume.RunStorage;
import dev.starling.ops.sites.KnownSites;
import dev.starling.ops.sites.SitesRequest;
import dev.starling.ops.sites.SitesRun;
import dev.starling.ops.training.ClusterStorage;
import dev.starling.ops.training.ClusterTrainer;
import dev.starling.ops.training.FollowingTrainer;
import dev.starling.ops.training.RemoteTrainer;
import dev.starling.ops.training.Trainer;
import dev.starling.ops.training.TrainingRun;
import dev.starling.platform.Daemons;
import dev.starling.run.Checkpoints;
import dev.starling.run.shard.TableWorkers;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling train}: runs training in this JVM or on a long-running cluster. */
@Command(
    name = "train",
    header = "Trains a model with gossiping learners and reports the results.",
    description = {
      "",
      "Each learner has its own model and its own partition of the data. It trains"
          + " asynchronously and pushes its model to a random peer, which mixes that model"
          + " into its own. There is no server and no barrier. Without options, 16 learners"
          + " with strongly non-IID data train a small network on the built-in fashion-mini"
          + " data set, in less than a minute.",
      ""
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  starling train",
      "  starling train --learners 4 --data digits --model softmax --updates 500",
      "  starling train --web",
      "  starling train --data mine.csv --dry-run",
      "  starling train --data fashion-mnist --model mlp:100 --until accuracy:0.85",
      "  starling train --learners 32 --update-rate 20 --gossip-rate 80 --seconds 60",
      "  starling train --data csv:mine.csv --optimizer momentum --step-size 0.03",
      "  starling train --cluster 10.0.0.1 --learners 48",
      "  starling train --cluster 10.0.0.1 --data mine.csv --send-data",
      "  starling train --cluster 10.0.0.1 --seconds 3600 --detach",
      "  starling train --cluster 10.0.0.1 --placement local --data csv:held-out.csv",
      "  starling train --cluster 10.0.0.1 --sites --target disease",
      "  starling train --clock paced --seconds 60 --set 'churn.events=20s join 8-15'",
      "  starling train --config my.conf --format json > summary.json",
      "  starling train --seconds 3600 --out long",
      "  starling train --resume long",
      "",
      "Ctrl-C stops training and writes the results. A second Ctrl-C exits immediately.",
      "List all configuration keys with: starling config"
    })
public final class TrainCommand extends TrainingCommand {

  @Mixin private SiteSelectionOptions selection;

  @ArgGroup(exclusive = false)
  private Standing standing;

  /** Null until the cluster is needed. */
  private ClusterClient client;

  /** Null unless the connection is made while the data load. */
  private CompletableFuture<ClusterClient> connecting;

  private Optional<EarlyActorSystem> early = Optional.empty();

  static final class Standing extends SubmitOptions {
    @Option(
        names = "--sites",
        description =
            "Trains on the tables of nodes that were started with --site. Each site checks the run"
                + " against its policy and keeps the model. Needs --target, --schema or --from.")
    private boolean isAtSites;

    @Option(
        names = "--detach",
        description =
            "Prints the run's id and exits once the nodes have all that they need, also if the run is queued. 'starling fetch' gets the results.")
    private boolean detaches;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (standing != null && standing.isAtSites) {
      return trainAtSites();
    }
    selection.requireUnused();
    try {
      startWhileDataLoad();
      return trainOnNodes();
    } finally {
      early.ifPresent(EarlyActorSystem::close);
      if (client != null) {
        client.close();
      } else if (connecting != null) {
        CompletableFuture<Void> _ = connecting.thenAccept(ClusterClient::close);
      }
    }
  }

  /** Starts the own node's actor system, or the connection to the cluster, in the background. */
  private void startWhileDataLoad() {
    if (options.isDryRun() || options.isResume() || options.isConfigPiped()) {
      return;
    }
    try {
      RunConfig own = options.ownConfig();
      JvmFlags.require();
      // SLF4J warns if one thread logs while another initializes it.
      ILoggerFactory _ = LoggerFactory.getILoggerFactory();
      if (standing == null) {
        early = Optional.of(ClusterTrainer.startEarly(own));
      } else if (own.clusterPort() == 0) {
        // A failed attempt could still hold a fixed port when the next one begins.
        connecting = Daemons.supply("starling-connect", () -> connect(own));
      }
    } catch (RuntimeException invalid) {
      // The regular start meets the same error, and names the option that causes it.
    }
  }

  private RunStorage storageOfNodes() {
    return ClusterStorage.of(() -> reach(options.ownConfig()), console, options.isDryRun());
  }

  private int trainOnNodes() throws InterruptedException {
    if (standing != null && options.isResume()) {
      Optional<TrainRequest> abandoned = options.abandoned(storageOfNodes().data());
      if (abandoned.isPresent()) {
        return options.isDryRun() ? dryRunForCluster(abandoned.get()) : follow(abandoned.get());
      }
    }
    TrainRequest request =
        standing == null
            ? options.request(console, RunCommand.TRAIN)
            : options.requestForNodes(
                console, RunCommand.CLUSTER, storageOfNodes(), this::machinesForTable);
    request.config().requireRealTime();
    if (standing == null) {
      request.config().requireSharedData();
    }
    JvmFlags.require();
    if (standing == null) {
      TrainRequest fitted = request.on(() -> ClusterTrainer.hardware(request.config()));
      return train(fitted, new ClusterTrainer(fitted, early, console, interruption));
    }
    requireFitForNodes(request);
    if (options.isDryRun()) {
      return dryRunForCluster(request);
    }
    // Connect first: printing details of the run is pointless if the cluster is unreachable.
    try (ClusterClient cluster = reach(request.config())) {
      TrainRequest fitted = request.on(() -> RemoteTrainer.hardware(cluster));
      return train(fitted, new RemoteTrainer(fitted, () -> cluster, console, interruption));
    }
  }

  private Sharding.Machines machinesForTable() {
    List<ClusterStatus.NodeStatus> nodes = List.of();
    TableWorkers workers = TableWorkers.NONE;
    try {
      ClusterClient cluster = reach(options.ownConfig());
      ClusterStatus status = cluster.status();
      nodes = status.nodes().stream().filter(ClusterStatus.NodeStatus::isReachable).toList();
      // Reading would take processor time and memory from a run in progress.
      if (status.runId().isEmpty()) {
        workers = cluster.tableWorkers(nodes.stream().map(ClusterStatus.NodeStatus::address));
      }
    } catch (NodeException unreachable) {
      if (!options.isDryRun()) {
        throw unreachable;
      }
    }
    return Sharding.Machines.of(
        workers, nodes.stream().mapToLong(node -> node.capacity().heapBytes()));
  }

  /** Connects only if the configuration depends on the cluster. */
  private int dryRunForCluster(TrainRequest request) throws InterruptedException {
    TrainRequest fitted =
        request.config().followsCluster()
            ? request.on(() -> hardwareIfReachable(request.config()))
            : request;
    return train(
        fitted, new RemoteTrainer(fitted, () -> reach(fitted.config()), console, interruption));
  }

  private Hardware hardwareIfReachable(RunConfig config) {
    try {
      return RemoteTrainer.hardware(reach(config));
    } catch (NodeException unreachable) {
      String dependent =
          config.followsCores()
              ? "run.learners will follow the cluster's cores"
              : "run.stage-layers will follow the cluster's nodes";
      console.note(dependent + ", which are unknown: " + unreachable.getMessage());
      return new Hardware(List.of(), true);
    }
  }

  private int trainAtSites() {
    if (standing.sendsData) {
      throw new IllegalArgumentException(
          "--send-data cannot be combined with --sites: each site trains on its own table");
    }
    if (standing.detaches) {
      throw new IllegalArgumentException("--detach cannot be combined with --sites");
    }
    SitesRequest request = options.sitesRequest(selection.selection());
    console.warn(request.config().own().warnings(RunCommand.SITES));
    JvmFlags.require();
    Credentials credentials =
        new Credentials(TlsCredential.orToken(standing.identity(request.config().own())));
    Party self = Party.ofCommand(credentials, Versions.starling(), standing.name);
    try (KnownSites sites =
        new KnownSites(self, HostPort.parse(standing.node, NodePorts.DEFAULT_CONTROL))) {
      SitesRun run = new SitesRun(sites, options.sitesOutput(console));
      boolean isSealed = standing.seal != SubmitOptions.Seal.OFF;
      return (options.isDryRun()
              ? run.dryRun(request, isSealed)
              : run.train(request, isSealed, interruption))
          .number();
    }
  }

  /** Connects once, because {@code cluster.port} can be bound only once. */
  private ClusterClient reach(RunConfig config) {
    if (client == null) {
      client =
          connecting == null || wasRefused(connecting) ? connect(config) : Futures.join(connecting);
    }
    return client;
  }

  /**
   * Whether the attempt has found no node listening. One may have started while the data loaded.
   */
  static boolean wasRefused(CompletableFuture<?> attempt) {
    return attempt
        .handle((_, fault) ->
            fault != null
                && fault.getCause() instanceof NodeException failed
                && failed.getCause() instanceof ConnectException)
        .getNow(false);
  }

  private ClusterClient connect(RunConfig config) {
    ClusterClient cluster;
    try {
      cluster = standing.connect(config);
    } catch (SiteFoundException site) {
      throw new RunFailedException(
          "refused by rule signature: a site trains only by a signed request: submit with starling train --sites",
          site);
    }
    cluster.onWait(() -> console.people().println(ClusterOption.WAITING));
    return cluster;
  }

  /**
   * Reattaches to a submitted run, or resumes from checkpoints if the cluster cannot continue it.
   */
  private int follow(TrainRequest request) throws InterruptedException {
    request.config().requireRealTime();
    JvmFlags.require();
    String run = "run " + request.run().id();
    try (ClusterClient cluster = reach(request.config())) {
      FollowingTrainer trainer = new FollowingTrainer(request, cluster, console, interruption);
      RunEvent answer = trainer.takeUp();
      if (answer instanceof RunEvent.Unknown) {
        String unknown = run + " is not in progress, this cluster does not have its results, and ";
        return goOn(request, cluster, unknown, FaultKind.OTHER);
      }
      if (answer instanceof RunEvent.Finished ended && !ended.result().hasModels()) {
        return goOn(
            request,
            cluster,
            run + " has ended, no node with its models is reachable, and ",
            FaultKind.OTHER);
      }
      if (answer instanceof RunEvent.Failed broken && mayHaveCheckpoints(request, cluster)) {
        return goOn(
            request,
            cluster,
            run + " failed on the cluster (" + broken.cause() + "), and ",
            broken.kind());
      }
      if (answer instanceof RunEvent.Refused refused && mayHaveCheckpoints(request, cluster)) {
        return goOn(
            request,
            cluster,
            run + " did not start (" + refused.cause() + "), and ",
            refused.kind());
      }
      boolean isActive = answer instanceof RunEvent.Following;
      if (isActive && standing.detaches) {
        console.result().println(request.run().id());
        return ExitCode.OK.number();
      }
      console.note(
          run
              + (isActive
                  ? " is in progress: following it"
                  : " has ended: downloading its results"));
      return train(request, trainer);
    }
  }

  private static boolean mayHaveCheckpoints(TrainRequest request, ClusterClient cluster) {
    return request.run().checkpoints().isOn()
        || (request.run().isSavedOnNodes()
            && cluster.files().surveyCheckpoints(request.run()).stream()
                .anyMatch(survey -> !survey.newest().isEmpty()));
  }

  /**
   * Resumes a run from its checkpoints.
   *
   * @param otherwise why reattaching was impossible; used as the prefix of error messages
   * @param kind the cause of the earlier failure, if any
   */
  private int goOn(TrainRequest abandoned, ClusterClient cluster, String otherwise, FaultKind kind)
      throws InterruptedException {
    if (!mayHaveCheckpoints(abandoned, cluster)) {
      throw new IllegalArgumentException(otherwise + "it saved no checkpoints (checkpoint.dir)");
    }
    TrainRequest request;
    try {
      request =
          options.requestForNodes(
              console, RunCommand.CLUSTER, storageOfNodes(), this::machinesForTable);
    } catch (IllegalArgumentException nothing) {
      String line = otherwise + nothing.getMessage();
      throw kind == FaultKind.HEAP
          ? new RunFailedException(line, nothing, ExitCode.ENVIRONMENT)
          : new IllegalArgumentException(line, nothing);
    }
    requireFitForNodes(request);
    return train(request, new RemoteTrainer(request, () -> cluster, console, interruption));
  }

  private int train(TrainRequest request, Trainer trainer) throws InterruptedException {
    TrainingRun run = newRun(withSender(request), trainer);
    if (standing != null) {
      run.nameCluster(ClusterOption.text(standing.node, standing.name, standing.tls));
      if (standing.detaches && trainer instanceof RemoteTrainer) {
        run.detach();
      }
    }
    return run.execute().number();
  }

  /**
   * Applies {@code --send-data}, which a resumed run remembers, and which data from Python imply.
   */
  private TrainRequest withSender(TrainRequest request) {
    boolean sends =
        standing != null
            && !options.isDryRun()
            && standing.sends(request.run(), options.resumesSentData());
    return sends ? request.sendingDataFrom(reach(request.config()).address()) : request;
  }

  private void requireFitForNodes(TrainRequest request) {
    if (standing.sendsData && request.run().data().placement().isLocal()) {
      throw new IllegalArgumentException(
          "--send-data cannot be combined with --placement local: each node trains on its own data");
    }
    RunConfig config = request.config();
    if (request.timeline().isPresent()) {
      throw new IllegalArgumentException(
          "--timeline traces the worker threads, which run on the cluster's nodes:"
              + " start one of the nodes with --timeline instead");
    }
    if (config.recordedLearner().isPresent()) {
      throw new IllegalArgumentException(
          "--record records only a learner of this process: remove --cluster");
    }
    Checkpoints saved = config.describe().checkpoints();
    if (saved.isOn() && !Path.of(saved.directory()).isAbsolute()) {
      throw new IllegalArgumentException(
          ("checkpoint.dir = %s is relative to the run directory, which exists only on"
                  + " this machine: with --cluster, specify an absolute directory on the nodes")
              .formatted(saved.directory()));
    }
  }
}

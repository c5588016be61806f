package dev.starling.ops.training;

import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.EarlyActorSystem;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.Token;
import dev.starling.config.Hardware;
import dev.starling.config.RunConfig;
import dev.starling.measure.LinkTable;
import dev.starling.ops.nodes.LaneCount;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.terminal.Console;
import dev.starling.run.InputLogs;
import dev.starling.run.NodeCapacity;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Trains in real time on an embedded node, which is shut down afterwards. Not thread-safe.
 *
 * @param early the result of {@link #startEarly}, if it was called; the caller closes it
 */
public record ClusterTrainer(
    TrainRequest request,
    Optional<EarlyActorSystem> early,
    Console console,
    Interruption interruption)
    implements Trainer {

  /** Begins the part of the node's start that does not depend on the data. */
  public static EarlyActorSystem startEarly(RunConfig config) {
    return new EarlyActorSystem(nodeSettings(config, config.lanes().orElseGet(LaneCount::cores)));
  }

  /** Returns the hardware that the embedded node can offer to a run. */
  public static Hardware hardware(RunConfig config) {
    return Hardware.ofThisMachine(
        config
            .lanes()
            .orElseGet(
                () -> LaneCount.ofSingleNode(driverParent(config), LaneCount.cores()).lanes()));
  }

  private static Path driverParent(RunConfig config) {
    return config.aeronDirectory().orElseGet(EmbeddedDriver::defaultParent);
  }

  @Override
  public void train(
      RunAssembly assembly, RunDirectory directory, RunObserver rows, Consumer<Outcome> finished)
      throws InterruptedException {
    NodeSettings settings =
        nodeSettings(request.config(), lanes(driverParent(request.config())))
            .withCodeChoice(Optional.of(!request.run().pythonCode().isEmpty()));
    // Close the recordings after the node, because lanes write to them until it has stopped.
    try (FollowedRun followed = new FollowedRun(request, console, interruption);
        Recording recording =
            // A resumed run is not recorded: its inputs before the checkpoint could not be
            // replayed.
            Recording.of(
                console,
                directory,
                request.isResumed() ? OptionalInt.empty() : request.config().recordedLearner());
        TimelineOutput timeline =
            TimelineOutput.ofLanes(console, request.timeline(), settings.name());
        ClusterNode node =
            ClusterNode.start(
                settings,
                early,
                recording == null ? InputLogs.NONE : recording,
                timeline.timeline(),
                Optional.of(assembly),
                followed::onFault)) {
      followed.train(assembly, new OwnNode(node), directory, rows, finished);
    }
  }

  private static NodeSettings nodeSettings(RunConfig config, int lanes) {
    return NodeSettings.singleNode(config.clusterName(), config.clusterHost())
        .port(config.clusterPort())
        .lanes(lanes)
        .aeronDirectory(driverParent(config))
        .overrides(config.akka())
        // Only on a chosen port does anyone connect, such as starling status.
        .tls(
            config.clusterPort() == 0 && config.tls().isEmpty()
                ? Token.random()
                : TlsCredential.orToken(ControlTls.of(config)))
        .build();
  }

  /**
   * Returns the number of lanes, at most one per learner, since a lane without learners is idle.
   */
  private int lanes(Path directory) {
    int processors = Runtime.getRuntime().availableProcessors();
    int learners = request.run().learners();
    int cores = LaneCount.cores();
    int asked = Math.min(request.config().lanes().orElse(cores), learners);
    if (request.config().lanes().isEmpty()) {
      // Learners that follow the cores are already limited to the lanes that fit.
      boolean followsCores = request.config().followsCores();
      LaneCount count = LaneCount.ofSingleNode(directory, followsCores ? cores : asked);
      if (count.lanes() <= learners) {
        count.note(directory).ifPresent(console::note);
      }
      if (NodeCapacity.isSpread(request.run()) && !followsCores && learners < cores) {
        console.note(
            "the run has learners for only %d of %d cores (--learners)".formatted(learners, cores));
      }
      return Math.min(count.lanes(), learners);
    }
    if (asked > processors) {
      console.note(
          "%d lanes oversubscribe %d processors; %d would be enough"
              .formatted(asked, processors, cores));
    }
    return asked;
  }

  private record OwnNode(ClusterNode node) implements ClusterAccess {
    @Override
    public void submit(RunDescription run, RunDirectory directory, Consumer<RunEvent> listener) {
      node.submit(run, listener);
    }

    @Override
    public void endRun(String runId) {
      node.endRun(runId);
    }

    @Override
    public ClusterStatus status() {
      return node.status();
    }

    @Override
    public LinkTable readLinks(RunDescription run, RunResult result) {
      return node.readLinks().orElse(new LinkTable(run.learners(), 0, List.of()));
    }

    @Override
    public float[] readPredictions(RunResult result, int learner) {
      return node.readPredictions(learner);
    }

    @Override
    public void readModels(RunResult result, LearnerModels models) {
      int first = models.expect(result.validation());
      node.readLearners(learner -> {
        if (learner.id() == first) {
          models.keep(learner);
        }
      });
      node.readLearners(learner -> {
        if (learner.id() != first) {
          models.keep(learner);
        }
      });
    }
  }
}

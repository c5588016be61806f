package dev.starling.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.data.SourceSpec;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.measure.RunProgress;
import dev.starling.run.Checkpoints;
import dev.starling.run.ChurnPlan;
import dev.starling.run.DataPlacement;
import dev.starling.run.PersonalSettings;
import dev.starling.run.PrivacySettings;
import dev.starling.run.RunDescription;
import dev.starling.run.RunDescriptionBuilder;
import dev.starling.run.shard.TablePlan;
import dev.starling.saved.DataPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** A small run on a real node, and what its submitter hears. */
public final class TestRun {
  private static final long TIMEOUT_SECONDS = 120;

  /** Half a minute and more. */
  private static final int MAX_ASKED = 600;

  final BlockingQueue<RunEvent> events = new LinkedBlockingQueue<>();
  final List<RunEvent.MembershipChange> attended = new ArrayList<>();

  static ClusterNode startNode(int lanes) {
    return startNode(lanes, ConfigFactory.empty());
  }

  static ClusterNode startNode(int lanes, Config overrides) {
    NodeSettings settings =
        NodeSettings.singleNode("starling", "127.0.0.1").lanes(lanes).overrides(overrides).build();
    return ClusterNode.start(
        settings,
        fault -> {
          throw new AssertionError("the node broke", fault);
        });
  }

  /** A node that others can join, at a free port of this machine. */
  static ClusterNode startStanding(String cluster, String name, ClusterNode... known) {
    return startStandingOver(null, cluster, name, known);
  }

  /** Starts a long-running node with local data in {@code data}, or none if that is null. */
  static ClusterNode startStandingOver(
      Path data, String cluster, String name, ClusterNode... known) {
    NodeSettings settings =
        NodeSettings.builder(cluster, name, "127.0.0.1")
            .data(Optional.ofNullable(data))
            .joins(Arrays.stream(known).map(TestRun::addressOf).toList())
            .build();
    return ClusterNode.start(
        settings,
        fault -> {
          throw new AssertionError("the node broke", fault);
        });
  }

  static HostPort addressOf(ClusterNode node) {
    return HostPort.parse(node.address(), 0);
  }

  /** Returns limits without early stopping; 0 means no limit. */
  public static RunDescription.Limits limits(long updates, double seconds) {
    return RunDescription.Limits.of(updates, seconds);
  }

  /** Returns a whole table with an IID split. */
  public static RunDescription.Data data(String source, DataPlacement placement) {
    return new RunDescription.Data(
        SourceSpec.parse(source),
        "iid",
        placement,
        false,
        "",
        TablePlan.NONE,
        DataPlan.NONE,
        List.of(),
        "",
        true,
        true);
  }

  public static RunDescription describe(String id, int learners, long updates) {
    return describe(id, learners, "digits", limits(updates, 0), natural());
  }

  public static RunDescription describe(
      String id,
      int learners,
      String data,
      RunDescription.Limits limits,
      RunDescription.Clock clock) {
    return RunDescriptionBuilder.builder()
        .id(id)
        .seed(7)
        .learners(learners)
        .data(data(data, DataPlacement.SHARED))
        .model("softmax")
        .topology("complete")
        .commonInit(true)
        .limits(limits)
        .steps(
            new RunDescription.Steps(
                new UpdateSettings(1, 0, false, UpdatePace.NATURAL),
                32,
                new OptimizerSettings(StepSchedule.constant(0.1), 0, 0),
                true,
                false))
        .clock(clock)
        .gossip(
            new RunDescription.Gossip(
                "push",
                "law",
                0,
                CapacitySettings.Law.feedForward(1),
                GossipMixingRule.half(),
                AlgorithmSettings.GOSSIP,
                0,
                ControlSettings.OFF))
        .versions(new VersionSettings(1024, 64))
        .divergence(
            DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.RESTART_FROM_PUSH))
        .measuring(new RunDescription.Measuring(0.1, false, 0.02, 5, 0, false))
        .faults(RunDescription.Faults.NONE)
        .churn(ChurnPlan.NONE)
        .checkpoints(Checkpoints.NONE)
        .from("")
        .stages(1)
        .stageNodes(List.of())
        .stageLayers(List.of())
        .privacy(PrivacySettings.OFF)
        .personal(PersonalSettings.NONE)
        .build();
  }

  /**
   * Waits until the coordinator of runs knows of so many nodes: a run begins with those that it
   * knows.
   */
  static void awaitNodes(String cluster, ClusterNode any, int nodes) {
    try (ClusterClient client =
        ClusterClient.connect(cluster, addressOf(any), Optional.empty(), ConfigFactory.empty())) {
      awaitNodes(client, nodes);
    }
  }

  /** Like {@link #awaitNodes(String, ClusterNode, int)}, with a connected client. */
  static void awaitNodes(ClusterClient client, int nodes) {
    awaitStatus(client, nodes + " nodes", status -> status.nodes().size() == nodes);
  }

  /**
   * Waits until the coordinator of runs says what is waited for; what a node sees is not believed.
   */
  static ClusterStatus awaitStatus(
      ClusterClient client, String what, Predicate<ClusterStatus> isSo) {
    IdleStrategy idle = new SleepingMillisIdleStrategy(50);
    ClusterStatus status = client.status();
    for (int asked = 0; !(status.isOfCoordinator() && isSo.test(status)); asked++) {
      assertThat(asked).as("%s, at last %s", what, status).isLessThan(MAX_ASKED);
      idle.idle();
      status = client.status();
    }
    return status;
  }

  static RunDescription.Clock natural() {
    return new RunDescription.Clock("natural", new UpdatePace(20, 0), List.of(1.0), 0, false);
  }

  public static RunDescription.Clock paced(double updateRate) {
    return new RunDescription.Clock("paced", new UpdatePace(updateRate, 0), List.of(1.0), 0, false);
  }

  /** Submits and waits for the last word. */
  RunEvent run(ClusterNode node, RunDescription description) {
    node.submit(description, events::add);
    return awaitEnd();
  }

  RunEvent awaitEnd() {
    while (true) {
      RunEvent event = next();
      if (event.isLast()) {
        return event;
      }
    }
  }

  /** Waits until the slowest learner has made {@code updates}. */
  RunProgress awaitUpdates(long updates) {
    return await(progress -> progress.updatesMin() >= updates);
  }

  /** Waits for such a progress; the one that is found may have been told a while ago. */
  RunProgress await(Predicate<RunProgress> isSo) {
    while (true) {
      RunEvent event = next();
      if (event instanceof RunEvent.Progressed heard && isSo.test(heard.progress())) {
        return heard.progress();
      }
      if (event.isLast()) {
        throw new AssertionError("the run is over: " + event);
      }
    }
  }

  /** Waits until so many learners are there. */
  void awaitLearners(int learners) {
    RunEvent.Progressed heard;
    do {
      heard = nextProgress();
    } while (heard.progress().learners() != learners);
  }

  /** Waits until something is so, which is looked at when the run has got on. */
  void awaitProgress(BooleanSupplier isSo) {
    do {
      nextProgress();
    } while (!isSo.getAsBoolean());
  }

  private RunEvent.Progressed nextProgress() {
    RunEvent event = next();
    if (event instanceof RunEvent.Progressed heard) {
      return heard;
    }
    throw new AssertionError("the run is over: " + event);
  }

  /** The next word beside who comes and goes, which is noted. */
  RunEvent next() {
    try {
      RunEvent event = events.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      while (event instanceof RunEvent.MembershipChange change) {
        attended.add(change);
        event = events.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
      if (event == null) {
        throw new AssertionError("nothing was heard of the run for " + TIMEOUT_SECONDS + " s");
      }
      return event;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", interrupted);
    }
  }

  static RunResult resultOf(RunEvent event) {
    if (event instanceof RunEvent.Finished finished) {
      return finished.result();
    }
    throw new AssertionError("the run did not finish: " + event);
  }
}

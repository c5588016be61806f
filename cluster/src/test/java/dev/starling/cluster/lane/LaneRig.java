package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.actor.LearnerActor;
import dev.starling.actor.LearnerMessage;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.node.TestRun;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.Counter;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.measure.CounterTotals;
import dev.starling.run.AnnealVote;
import dev.starling.run.Checkpoints;
import dev.starling.run.ChurnPlan;
import dev.starling.run.DataPlacement;
import dev.starling.run.InputLogs;
import dev.starling.run.PersonalSettings;
import dev.starling.run.PrivacySettings;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.RunDescriptionBuilder;
import dev.starling.timeline.Timeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;

/** Learners on real lanes over a real media driver, without a cluster around them. */
public final class LaneRig implements AutoCloseable {
  static final String RUN = "rig";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  final AtomicReference<Throwable> fault = new AtomicReference<>();
  final LaneGroup lanes;
  final PreparedRun run;
  final TestProbe<Long> left;

  /** Messages reported about checkpoints. */
  final Queue<String> unfit = new ConcurrentLinkedQueue<>();

  /** The reasons why learners may take no step of DP-SGD. */
  final Queue<String> refusals = new ConcurrentLinkedQueue<>();

  /** Learners that have gone on after they had come back. */
  final Queue<ResumedLearner> resumed = new ConcurrentLinkedQueue<>();

  private final EmbeddedDriver driver;
  private final DataPlane plane;
  private final ActorTestKit akka;
  private final Map<Integer, ActorRef<LearnerMessage>> learners = new HashMap<>();

  public LaneRig(int laneCount, RunDescription description) {
    this(laneCount, description, Timeline.NONE);
  }

  LaneRig(int laneCount, RunDescription description, Timeline timeline) {
    driver = EmbeddedDriver.launch(EmbeddedDriver.defaultParent(), RUN, laneCount, fault::set);
    plane =
        new DataPlane(
            driver,
            Route.local("node", "127.0.0.1", 1001, laneCount),
            DataPlane.DEFAULT_UDP_MTU_BYTES,
            SystemNanoClock.INSTANCE,
            fault::set);
    Directory directory = new Directory();
    directory.reset(description.learners());
    directory.publish(new int[description.learners()]);
    String key = "rig-lanes";
    lanes =
        LaneGroup.start(
            key, laneCount, plane, directory, SystemNanoClock.INSTANCE, timeline, fault::set);
    Config config =
        ConfigFactory.empty()
            .withValue("akka.actor.provider", ConfigValueFactory.fromAnyRef("local"))
            .withValue(LaneDispatcher.LANES_KEY, ConfigValueFactory.fromAnyRef(key))
            .withFallback(ConfigFactory.parseResources("starling-akka.conf"))
            .withFallback(ConfigFactory.load());
    akka = ActorTestKit.create(RUN, config);
    left = akka.createTestProbe(Long.class);
    run =
        new PreparedRun(RunAssembly.open(description), RunSecret.NONE, InputLogs.NONE, new Notes());
  }

  /** Gives every learner its slot; their clocks stand still. */
  void learnerSlot() {
    lanes.all().forEach(lane -> lane.prepare(run));
    for (int learner = 0; learner < run.description().learners(); learner++) {
      spawn(learner, 0);
    }
  }

  /** PlacementTable the learners unless they are, and starts the clocks. */
  public void begin() throws Exception {
    if (learners.isEmpty()) {
      learnerSlot();
    }
    long nowNs = SystemNanoClock.INSTANCE.nanoTime();
    run.beginMeasuring(nowNs);
    for (Lane lane : lanes.all()) {
      await(lane.begin());
    }
  }

  void stopClocks() throws Exception {
    for (Lane lane : lanes.all()) {
      await(lane.stopClocks());
    }
  }

  void restart(int learner, int incarnation) {
    stop(learner);
    spawn(learner, incarnation);
  }

  /** Starts a stopped learner again, and returns the updates of its model. */
  long comeBack(int learner, int incarnation) {
    return start(learner, incarnation, Optional.of(LearnerImage.withoutModel(0)));
  }

  /** Removes a learner as for a move, and returns its state. */
  LearnerImage save(int learner) throws Exception {
    return await(lanes.lane(plane.laneOf(0, learner)).release(learner, true));
  }

  /** The lane of a learner answers, without the learner that has left. */
  LearnerState stateOf(int learner) throws Exception {
    AtomicReference<LearnerState> state = new AtomicReference<>();
    await(
        lanes
            .lane(plane.laneOf(0, learner))
            .visit(each -> {
              if (each.id() == learner) {
                state.set(each.state());
              }
            }));
    return state.get();
  }

  /** Each learner's own count, summed over those that have a slot. */
  long updatesOfThoseThere() throws Exception {
    AtomicLong updates = new AtomicLong();
    for (Lane lane : lanes.all()) {
      await(lane.visit(each -> updates.addAndGet(each.counters().get(LearnerCounter.UPDATES))));
    }
    return updates.get();
  }

  /** The newest checkpoint of a learner. */
  Path newestFile(int learner) throws Exception {
    return await(run.saver().find(learner)).file().orElseThrow();
  }

  /** Returns the updates that the learner says it leaves with. */
  long stop(int learner) {
    learners.get(learner).tell(LearnerMessage.Stop.INSTANCE);
    long updates = left.receiveMessage(TIMEOUT);
    left.expectTerminated(learners.get(learner), TIMEOUT);
    return updates;
  }

  CounterTotals totals() throws Exception {
    CounterTotals totals = CounterTotals.none();
    for (Lane lane : lanes.all()) {
      totals.addAll(await(lane.snapshot()).totals());
    }
    return totals;
  }

  /**
   * Waits until {@code counter} has grown by {@code more}, without sleeping: lanes answer in turn.
   */
  public CounterTotals awaitMore(Counter counter, long more) throws Exception {
    long wanted = totals().get(counter) + more;
    AtomicReference<CounterTotals> now = new AtomicReference<>();
    awaitSo(
        () -> {
          now.set(totals());
          return now.get().get(counter) >= wanted;
        },
        () -> counter + " stands at " + now.get().get(counter) + " of " + wanted);
    return now.get();
  }

  private void awaitSo(Callable<Boolean> isSo, Supplier<String> otherwise) throws Exception {
    long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (!isSo.call()) {
      assertThat(fault.get()).as("a lane broke").isNull();
      assertThat(SystemNanoClock.INSTANCE.nanoTime()).as(otherwise).isLessThan(deadlineNs);
      Thread.onSpinWait();
    }
  }

  /**
   * Waits until {@code counter} is {@code wanted} on each lane: one that gets no time from the
   * machine must not leave all of it to the other.
   */
  void awaitOnEachLane(Counter counter, long wanted) throws Exception {
    for (Lane lane : lanes.all()) {
      awaitSo(
          () -> await(lane.snapshot()).totals().get(counter) >= wanted,
          () -> counter + " has not come to " + wanted);
    }
  }

  /** Waits until so many learners have gone on after they had come back. */
  void awaitResumed(int wanted) throws Exception {
    awaitSo(() -> resumed.size() >= wanted, () -> resumed + " have gone on");
  }

  /** Bytes by which a push has moved the streams so far, on average. */
  double bytesPerPush() throws Exception {
    return (double) plane.sentPosition() / totals().get(LearnerCounter.PUSHES_MIXED);
  }

  /**
   * Waits until the streams have moved on, without asking the lanes anything, since an answer
   * allocates there.
   */
  void leaveAloneForBytes(double bytes) {
    double untilPosition = plane.sentPosition() + bytes;
    long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (plane.sentPosition() < untilPosition) {
      assertThat(fault.get()).as("a lane broke").isNull();
      assertThat(SystemNanoClock.INSTANCE.nanoTime()).isLessThan(deadlineNs);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  @Override
  public void close() {
    akka.shutdownTestKit();
    CloseHelper.closeAll(lanes, plane, driver);
  }

  static RunDescription describe(int learners, RunDescription.Clock clock, double gossipRate) {
    return describe(learners, clock, gossipRate, RunDescription.Faults.NONE);
  }

  public static RunDescription describe(
      int learners, RunDescription.Clock clock, double gossipRate, RunDescription.Faults faults) {
    return RunDescriptionBuilder.builder()
        .id(RUN)
        .seed(20261120)
        .learners(learners)
        .data(TestRun.data("digits", DataPlacement.SHARED))
        .model("softmax")
        .topology("complete")
        .commonInit(true)
        .limits(TestRun.limits(0, 3600))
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
                "fixed",
                gossipRate,
                CapacitySettings.Law.feedForward(1),
                GossipMixingRule.half(),
                AlgorithmSettings.GOSSIP,
                0,
                ControlSettings.OFF))
        .versions(new VersionSettings(1024, 64))
        .divergence(
            DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.RESTART_FROM_PUSH))
        .measuring(new RunDescription.Measuring(1, false, 0.02, 5, 0, false))
        .faults(faults)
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

  static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  private void spawn(int learner, int incarnation) {
    assertThat(start(learner, incarnation, Optional.empty())).isZero();
  }

  long start(int learner, int incarnation, Optional<LearnerImage> earlier) {
    ActorRef<LearnerMessage> actor =
        akka.spawn(
            LearnerActor.create(learner, lanes.lane(plane.laneOf(0, learner))),
            learner + "-" + plane.laneOf(0, learner) + "@" + incarnation,
            DispatcherSelector.fromConfig("starling.lane-dispatcher"));
    learners.put(learner, actor);
    return lanes
        .lane(plane.laneOf(0, learner))
        .admit(learner, incarnation, earlier, () -> actor.tell(LearnerMessage.Start.INSTANCE))
        .toCompletableFuture()
        .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  private final class Notes implements PreparedRun.Listener {
    @Override
    public void onVoted(AnnealVote vote) {}

    @Override
    public void onFinished(int learner) {}

    @Override
    public void onQuarantined(int learner, String reason) {}

    @Override
    public void onResumed(ResumedLearner learner) {
      resumed.add(learner);
    }

    @Override
    public void onFreshModel(int learner) {}

    @Override
    public void onStepsRefused(int learner, String reason) {
      refusals.add(learner + ": " + reason);
    }

    @Override
    public void onFailed(int learner, Throwable cause) {
      fault.set(cause);
    }

    @Override
    public void onLeft(int learner, long updates) {
      left.ref().tell(updates);
    }

    @Override
    public void onUnfit(int learner, String reason) {
      unfit.add(learner + ": " + reason);
    }

    @Override
    public void onUnsaved(String reason) {
      unfit.add(reason);
    }
  }
}

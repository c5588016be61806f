package dev.starling.cluster.lane;

import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.starling.actor.LearnerMessage;
import dev.starling.actor.StartingState;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.NodeDriver;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.frames.FrameReceiver;
import dev.starling.cluster.frames.FrameWatch;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.run.AnnealVote;
import dev.starling.run.InputLogs;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import io.aeron.logbuffer.FragmentHandler;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

/**
 * A lane whose thread is the test's and whose clock stands still between rounds, with learners that
 * train and gossip with each other over a real media driver: a conversation that is the same each
 * time. The test may stand between Aeron and the lane's {@link FrameReceiver}.
 */
final class FuzzedLane implements AutoCloseable {
  private static final int LANE = 0;
  private static final int MAX_TICKS = 8;
  private static final int MAX_FRAGMENTS = 64;
  private static final long START_NS = TimeUnit.HOURS.toNanos(1);
  private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(10);

  final List<GuardedParameters> models = new ArrayList<>();

  /** The lane's own end of the stream, whoever stands before it. */
  final FrameReceiver receiver;

  private final AtomicReference<Throwable> fault = new AtomicReference<>();

  /** Null when others have it too. */
  private final EmbeddedDriver driver;

  private final DataPlane plane;
  private long coreWaitNs;
  private final LaneLog log = new LaneLog(new LaneLog().track(), () -> coreWaitNs);
  private final PreparedRun prepared;
  private final Directory directory = new Directory();
  private final List<LearnerSlot> slots = new ArrayList<>();
  private final List<TestInbox<LearnerMessage>> mailboxes = new ArrayList<>();
  private long nowNs = START_NS;
  private final NanoClock clock = () -> nowNs;
  private final LaneClock laneClock = new LaneClock(clock);
  private LaneRun run;
  private IntPredicate isHosted = learner -> true;

  FuzzedLane(RunDescription description) {
    driver = EmbeddedDriver.launch(EmbeddedDriver.defaultParent(), "fuzz", 1, this::note);
    plane = planeOf(driver, Route.local("fuzz", "127.0.0.1", 1001, 1), clock);
    prepared = prepare(description, RunSecret.NONE);
    receiver = new FrameReceiver(plane, LANE, laneClock, log);
    directory.publish(new int[description.learners()]);
    while (!plane.isConnected()) {
      plane.runDriver(0);
    }
  }

  /**
   * Creates a lane whose learners push only to the lane of {@link #pushTo}. The data plane's clock
   * stands still: a shared driver answers in real time, so by the lane's much faster clock its
   * links would time out at random, and be opened anew.
   */
  FuzzedLane(RunDescription description, RunSecret secret, NodeDriver shared, Route route) {
    driver = null;
    plane = planeOf(shared, route, () -> START_NS);
    prepared = prepare(description, secret);
    receiver = new FrameReceiver(plane, LANE, laneClock, log);
    directory.reset(description.learners());
  }

  private DataPlane planeOf(NodeDriver of, Route route, NanoClock planeClock) {
    return new DataPlane(of, route, DataPlane.DEFAULT_UDP_MTU_BYTES, planeClock, this::note);
  }

  private static PreparedRun prepare(RunDescription description, RunSecret secret) {
    return new PreparedRun(RunAssembly.open(description), secret, InputLogs.NONE, new Deaf());
  }

  /** Every learner lives on that lane, too. */
  void pushTo(Route other) {
    int[] homes = new int[prepared.description().learners()];
    Arrays.fill(homes, plane.addRoute(other));
    directory.publish(homes);
  }

  /** Hosts only the learners whose route is this lane's, and sends to the others. */
  void place(List<Route> routeByLearner) {
    Map<Route, Integer> nodes = new HashMap<>(Map.of(plane.route(0), 0));
    directory.publish(
        routeByLearner.stream()
            .mapToInt(route -> nodes.computeIfAbsent(route, plane::addRoute))
            .toArray());
    isHosted = learner -> directory.nodeOf(learner) == 0;
  }

  Learner learner(int id) {
    return run.takerOf(id).learner();
  }

  /** Runs the node's controller, as a lane does after each duty cycle. */
  void pollControl() {
    run.pollControl(plane, directory, LANE);
  }

  /** Puts new learners in the place of those before, and starts their clocks. */
  void learnerSlot() {
    unseat();
    run = new LaneRun(prepared, 1, clock, laneClock, log, FrameWatch.NONE);
    for (int learner = 0; learner < prepared.description().learners(); learner++) {
      if (!isHosted.test(learner)) {
        continue;
      }
      TestInbox<LearnerMessage> mailbox = TestInbox.create();
      LearnerSlot slot =
          run.take(learner, 0, StartingState.NEW, mailbox.getRef(), plane, directory, LANE);
      mailboxes.add(mailbox);
      slots.add(slot);
      models.add(GuardedParameters.around(slot.learner(), learner % 2 == 1));
    }
    receiver.listenTo(run);
    prepared.beginMeasuring(nowNs);
    run.begin();
  }

  /** Returns the run key that frames of this lane's run carry. */
  long key() {
    return run.key();
  }

  /** One duty cycle, and then every mini-batch that is due. */
  void round(FragmentHandler taker) {
    nowNs += ROUND_NS;
    plane.gates().enter(LANE);
    try {
      run.learnerSlots().tick(nowNs, MAX_TICKS);
      plane.runDriver(0);
      plane.pollIpc(LANE, taker, MAX_FRAGMENTS);
      run.learnerSlots().sendWaiting();
    } finally {
      plane.gates().leave(LANE);
    }
    if (run.nextRowNs() <= nowNs) {
      run.recordRow();
    }
    for (int learner = 0; learner < slots.size(); learner++) {
      step(mailboxes.get(learner), slots.get(learner));
    }
    if (fault.get() != null) {
      throw new AssertionError("the lane's driver or client has a fault", fault.get());
    }
  }

  /** Creates a duty cycle like that of a real lane, for {@link #cycle}. */
  DutyCycle newDutyCycle() {
    return new DutyCycle(LANE, plane, clock, laneClock, log, receiver);
  }

  /** One duty cycle as lanes do it, in which every task finds its learner's mailbox empty. */
  void cycle(DutyCycle duty) {
    plane.gates().enter(LANE);
    try {
      duty.run(run);
    } finally {
      plane.gates().leave(LANE);
    }
  }

  /** Gives the learners the clock of free-running learners, and returns it. */
  NanoClock leaveStallsOut() {
    laneClock.reset(true);
    return laneClock;
  }

  /** Lets time pass. */
  void pass(long ns) {
    nowNs += ns;
  }

  /** Lets time pass in which the lane's thread has no core. */
  void waitForACore(long ns) {
    pass(ns);
    coreWaitNs += ns;
  }

  void stopClocks() {
    run.stopClocks();
  }

  /** Returns the counts that the lane would report now. */
  CounterTotals reported() {
    return LaneSnapshot.of(run, log).totals();
  }

  /** All that the lane and its learners have counted since they were placed. */
  CounterTotals totals() {
    CounterTotals totals = log.copyTotals();
    slots.forEach(slot -> totals.addAll(slot.learner().counters()));
    return totals;
  }

  /** Parameter frames that its learners have mixed. */
  long framesMixed() {
    return slots.stream()
        .mapToLong(slot -> slot.learner().counters().get(LearnerCounter.FRAMES_MIXED))
        .sum();
  }

  /** Returns the version vectors of all learners. */
  long[] versions() {
    return slots.stream().flatMapToLong(FuzzedLane::versions).toArray();
  }

  @Override
  public void close() {
    unseat();
    CloseHelper.closeAll(plane, driver);
  }

  private void unseat() {
    receiver.listenTo(null);
    CloseHelper.close(run);
    CloseHelper.closeAll(models);
    models.clear();
    slots.clear();
    mailboxes.clear();
    log.reset();
  }

  /** The first is what led to the others. */
  private void note(Throwable found) {
    fault.compareAndSet(null, found);
  }

  private static LongStream versions(LearnerSlot slot) {
    long[] columns = new long[slot.learner().versions().count()];
    slot.learner().versions().copyTo(columns);
    return Arrays.stream(columns);
  }

  private static void step(TestInbox<LearnerMessage> mailbox, LearnerSlot slot) {
    if (mailbox.hasMessages()) {
      mailbox.receiveMessage();
      slot.step();
    }
  }

  private static final class Deaf implements PreparedRun.Listener {
    @Override
    public void onVoted(AnnealVote vote) {}

    @Override
    public void onFinished(int learner) {}

    @Override
    public void onQuarantined(int learner, String reason) {}

    @Override
    public void onResumed(ResumedLearner learner) {}

    @Override
    public void onFreshModel(int learner) {}

    @Override
    public void onStepsRefused(int learner, String reason) {}

    @Override
    public void onFailed(int learner, Throwable fault) {
      throw new AssertionError("learner " + learner + " has failed", fault);
    }

    @Override
    public void onLeft(int learner, long updates) {}

    @Override
    public void onUnfit(int learner, String reason) {}

    @Override
    public void onUnsaved(String reason) {}
  }
}

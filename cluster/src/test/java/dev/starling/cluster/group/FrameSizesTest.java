package dev.starling.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.NodeDriver;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.SendStream;
import dev.starling.cluster.frames.EgressLimit;
import dev.starling.cluster.frames.FrameReceiver;
import dev.starling.cluster.frames.FrameRun;
import dev.starling.cluster.frames.FrameSender;
import dev.starling.cluster.frames.FrameWatch;
import dev.starling.cluster.frames.InjectedFaults;
import dev.starling.cluster.frames.LaneLink;
import dev.starling.cluster.frames.VersionLimits;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.cluster.seal.RunSeal;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.Placement;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.Offer;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LinkLog;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceQuantizer;
import dev.starling.random.RandomStream;
import dev.starling.version.Origins;
import dev.starling.wire.FrameWriter;
import io.aeron.logbuffer.BufferClaim;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pushes over a real stream, in frames from one value to 64 KB. */
@Timeout(120)
class FrameSizesTest {
  private static final NanoClock CLOCK = SystemNanoClock.INSTANCE;
  private static final int LENGTH = 150 * SharedModel.BLOCK_LENGTH;
  private static final int MAX_WORDS =
      FrameWriter.maxParametersPerFrame(NodeDriver.MAX_PAYLOAD_BYTES);
  private static final long KEY = 1;
  private static final long REQUEST = ExternalLearner.FIRST_REQUEST;

  /** The window of a single lane is no larger than a poll's budget. */
  private static final int LANES = 2;

  private final AtomicReference<Throwable> fault = new AtomicReference<>();
  private final ExternalLearner to =
      new ExternalLearner(SharedModel.allocate(TensorLayout.ofVector(LENGTH)));
  private final ExternalLearner from =
      new ExternalLearner(SharedModel.allocate(TensorLayout.ofVector(LENGTH)));
  private final LaneLog log = new LaneLog();
  private final BufferClaim claim = new BufferClaim();
  private DataPlane plane;
  private FrameReceiver receiver;
  private SendStream stream;

  @BeforeEach
  void connect(@TempDir Path folder) {
    int[] incarnations = new int[ExternalLearner.SLOTS];
    incarnations[0] = 1;
    from.claim(0, 1);
    to.claim(1, 0);
    to.onPeersChanged(incarnations);
    to.awaitModel(REQUEST, 0, block -> 1);
    plane =
        new DataPlane(
            EmbeddedDriver.launch(folder, "sizes", LANES, fault::set),
            Route.local("node", "127.0.0.1", 1001, LANES),
            DataPlane.DEFAULT_UDP_MTU_BYTES,
            CLOCK,
            fault::set);
    receiver = new FrameReceiver(plane, 1, CLOCK, log);
    receiver.listenTo(new OneLearnerRun(to));
    stream = plane.streamTo(0, 1, 0);
    await(stream::isConnected);
  }

  @AfterEach
  void close() {
    receiver.listenTo(null);
    CloseHelper.closeAll(plane, from, to);
  }

  @ParameterizedTest(name = "seed {0}, {1} bits")
  @CsvSource({"1, 8", "2, 16", "3, 32"})
  void shouldMixAPushWhoseFramesAllDifferInSize(int seed, int bits) {
    RandomStream random = RandomStream.named(seed, "sizes", 0);
    for (int i = 0; i < LENGTH; i++) {
      from.parameters().set(i, (float) random.nextDouble());
    }

    pushInRandomFrames(bits, random);
    await(() -> receive() && to.counters().get(LearnerCounter.MESSAGES_RECEIVED) == 1);

    float[] mixed = to.parameters().toArray();
    double largestError = 0;
    for (int i = 0; i < LENGTH; i++) {
      largestError = Math.max(largestError, Math.abs(mixed[i] - from.parameters().get(i)));
    }
    double gridStep = bits == Float.SIZE ? 0 : 1.0 / ((1 << (bits - 1)) - 3);
    assertThat(largestError).isLessThanOrEqualTo(gridStep);
  }

  @ParameterizedTest(name = "frames of {0} bytes")
  @ValueSource(ints = {1_376, 8_160, NodeDriver.MAX_PAYLOAD_BYTES})
  void shouldPollAboutTheSameBytesWhateverTheFrameSize(int frameBytes) {
    long budget = MemberLinks.MAX_BYTES_PER_POLL;
    while (stream.position() < 3 * budget / 2) {
      assertThat(stream.tryClaim(frameBytes, claim)).as("room in the window").isPositive();
      claim.commit();
    }

    await(() -> receiver.poll() > 0);

    assertThat(receiver.receivedBytes()).isBetween(budget, budget * 9 / 8);
  }

  @Test
  void shouldBeginNoFrameAfterTheSendersBudget() {
    FrameSender sender = beginPush(Float.SIZE);

    await(() -> sender.advance(100_000) > 0);

    assertThat(log.get(LaneCounter.BYTES_SENT))
        .isBetween(100_000L, 100_000L + NodeDriver.MAX_PAYLOAD_BYTES);
    assertThat(sender.isActive()).isTrue();
  }

  @ParameterizedTest(name = "{0} bits")
  @ValueSource(ints = {8, 32})
  void shouldAbandonAPushAtTheFrameThatHasDiverged(int bits) {
    FrameSender sender = beginPush(bits);
    from.parameters().set(LENGTH / 2, Float.NaN);

    await(() -> receive() && sender.advance(Long.MAX_VALUE) >= 0 && sender.hasOutcome());
    await(() ->
        receive() && log.get(LaneCounter.FRAMES_RECEIVED) >= log.get(LaneCounter.FRAMES_SENT));

    assertThat(sender.takeOutcome()).isEqualTo(Offer.ABANDONED);
    assertThat(to.counters().get(LearnerCounter.FRAMES_MIXED))
        .as("all frames but those of the versions and of a node's demand")
        .isPositive()
        .isEqualTo(log.get(LaneCounter.FRAMES_RECEIVED) - (bits < Float.SIZE ? 2 : 1));
    assertThat(to.counters().get(LearnerCounter.FRAMES_INSANE)).isZero();
  }

  private FrameSender beginPush(int bits) {
    Directory directory = new Directory();
    directory.publish(new int[2]);
    OneLearnerRun run = new OneLearnerRun(from);
    if (bits < Float.SIZE) {
      // A run quantizes its pushes to other machines.
      GossipPlan plan = new GossipPlan(1, 1, 0, 0, 1, Double.POSITIVE_INFINITY, new int[] {0});
      NodeChoice none = NodeChoice.NONE;
      run.link().place(new Placement(new int[] {0, 1}, new long[] {0, 1}), 0);
      run.link()
          .follow(new NodeChoice(plan, bits, 0, none.demand(), none.bottleneck(), false, 1, 1));
    }
    FrameSender sender = new FrameSender(from, plane, directory, 0, run, log, CLOCK);
    from.beginAnswer(REQUEST);
    sender.push(1);
    return sender;
  }

  private void pushInRandomFrames(int bits, RandomStream random) {
    FrameWriter writer = new FrameWriter().push(KEY, 0, 1, REQUEST, from.versions().own(), 0);
    long[] versions = from.versions().lendColumns();
    int count;
    for (int at = 0; at < versions.length; at += count) {
      count = 1 + random.nextInt(versions.length - at);
      claim(FrameWriter.versionFrameBytes(count));
      writer.encodeVersions(
          claim.buffer(), claim.offset(), FrameKind.NODE_VERSIONS, versions, at, count);
      claim.commit();
    }
    SliceQuantizer quantizer = new SliceQuantizer();
    ParameterView payload = new ParameterView();
    int most = SliceQuantizer.capacity(MAX_WORDS, bits);
    for (int at = 0; at < LENGTH; at += count) {
      count = Math.min(LENGTH - at, Math.max(1, (most >> random.nextInt(16)) - random.nextInt(3)));
      int words = SliceQuantizer.words(count, bits);
      claim(FrameWriter.parameterFrameBytes(words));
      writer.encodeQuantizedHeader(claim.buffer(), claim.offset(), at, words, payload);
      quantizer.encode(from.parameters(), at, count, bits, payload);
      claim.commit();
    }
  }

  private void claim(int bytes) {
    await(() -> receive() && stream.tryClaim(bytes, claim) > 0);
  }

  private boolean receive() {
    receiver.poll();
    to.poll();
    return true;
  }

  private void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      assertThat(fault.get()).isNull();
      assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
      plane.runDriver(0);
    }
  }

  /** A run without faults or encryption, whose frames go straight to one learner. */
  private record OneLearnerRun(
      ExternalLearner learner,
      LaneLink link,
      InjectedFaults faults,
      RunSeal seal,
      VersionLimits limits)
      implements FrameRun, FrameRun.Taker, FrameWatch {
    OneLearnerRun(ExternalLearner learner) {
      this(
          learner,
          new LaneLink(),
          InjectedFaults.NONE,
          new RunSeal(RunSecret.NONE, KEY),
          new VersionLimits(ExternalLearner.SLOTS));
    }

    @Override
    public long key() {
      return KEY;
    }

    @Override
    public long maxBytesPerPoll() {
      return MemberLinks.MAX_BYTES_PER_POLL;
    }

    @Override
    public double parameterBound() {
      return DivergenceSettings.DEFAULT_PARAMETER_BOUND;
    }

    @Override
    public EgressLimit egress() {
      return EgressLimit.of(0);
    }

    @Override
    public Origins origins() {
      return learner.versions().origins();
    }

    @Override
    public FrameWatch watch() {
      return this;
    }

    @Override
    public Exchanges exchanges() {
      return null;
    }

    @Override
    public LinkLog links() {
      throw new AssertionError("nothing is relayed");
    }

    @Override
    public Taker takerOf(int target) {
      return target == learner.id() ? this : null;
    }

    @Override
    public void onFrame(FrameView frame, long nowNs) {
      learner.onFrame(frame);
    }

    @Override
    public int parameters() {
      return LENGTH;
    }

    @Override
    public void onWritten(long address, int bytes) {}

    @Override
    public void onMixed(long address, int bytes) {}
  }
}

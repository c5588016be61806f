package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.cluster.node.TestRun;
import dev.starling.gossiprate.NodeDemand;
import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceQuantizer;
import dev.starling.run.RunDescription;
import dev.starling.wire.FrameWriter;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.Arrays;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A push whose frame of parameters is not as it should be, at a lane's end of its stream. */
class FrameRefusalTest {
  private static final int SOURCE = 0;
  private static final int TARGET = 1;
  private static final int SESSION = 7;
  private static final int FIRST_VALUE = RawFrame.HEADER_BYTES;

  private static FuzzedLane lane;

  private final Header header = new Header(0, 0);
  private Learner target;
  private float[] before;
  private byte[] versions;
  private byte[] parameters;

  @BeforeAll
  static void open() {
    RunDescription.Clock slow = TestRun.paced(1);
    lane = new FuzzedLane(LaneRig.describe(2, slow, 0));
  }

  @AfterAll
  static void close() {
    lane.close();
  }

  @BeforeEach
  void write() {
    lane.learnerSlot();
    UnsafeBuffer fragment = new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH]);
    fragment.putInt(DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, SESSION);
    header.buffer(fragment).offset(0);
    Learner source = lane.models.get(SOURCE).learner();
    source.parameters().fill(1);
    target = lane.models.get(TARGET).learner();
    before = target.parameters().toArray();
    FrameWriter writer = new FrameWriter().push(lane.key(), SOURCE, TARGET, 1, 0, 0);
    int count = before.length;
    versions = new byte[FrameWriter.versionFrameBytes(2)];
    parameters = new byte[FrameWriter.parameterFrameBytes(count)];
    UnsafeBuffer room = new UnsafeBuffer(BufferUtil.allocateDirectAligned(parameters.length, 8));
    writer.encodeVersions(room, 0, FrameKind.PUSH_VERSIONS, new long[2], 0, 2);
    room.getBytes(0, versions);
    writer.encodeParameters(room, 0, FrameKind.PUSH_PARAMETERS, source.parameters(), 0, count);
    room.getBytes(0, parameters);
  }

  @Test
  void shouldMixAPushThatIsAsItShouldBe() {
    deliver(versions);
    deliver(parameters);
    assertThat(lane.totals().get(LearnerCounter.PUSHES_MIXED)).isEqualTo(1);
    assertThat(target.parameters().get(0)).isEqualTo((before[0] + 1) / 2);
  }

  @ParameterizedTest
  @ValueSource(floats = {Float.NaN, Float.POSITIVE_INFINITY, Float.NEGATIVE_INFINITY})
  void shouldDropAndCountAFrameWithAValueThatIsNotFinite(float value) {
    RawFrame.numbers(parameters).putFloat(FIRST_VALUE, value);
    requireDropped(LaneCounter.DROPPED_INSANE, parameters);
  }

  @ParameterizedTest
  @ValueSource(floats = {1e30f, -1e30f, Float.MAX_VALUE})
  void shouldDropAndCountAFrameWithAnAbsurdValue(float value) {
    RawFrame.numbers(parameters).putFloat(parameters.length - Float.BYTES, value);
    requireDropped(LaneCounter.DROPPED_INSANE, parameters);
  }

  @Test
  void shouldDropAndCountAFrameOfAForeignRun() {
    byte[] foreign = FrameMutator.withLong(parameters, RawFrame.RUN, lane.key() + 1);
    requireDropped(LaneCounter.DROPPED_FOREIGN, foreign);
  }

  @Test
  void shouldDropAndCountAFrameOfAnotherVersion() {
    int newer = RawFrame.numbers(parameters).getInt(RawFrame.PROTOCOL) + (1 << 24);
    byte[] other = FrameMutator.withInt(parameters, RawFrame.PROTOCOL, newer);
    requireDropped(LaneCounter.DROPPED_MALFORMED, other);
  }

  @ParameterizedTest
  @ValueSource(ints = {-4, -1, 1, 4, 4096})
  void shouldDropAndCountAFrameThatIsNotAsLongAsItSays(int more) {
    requireDropped(
        LaneCounter.DROPPED_MALFORMED, Arrays.copyOf(parameters, parameters.length + more));
  }

  @Test
  void shouldDropAndCountAFrameThatIsLongerThanTheModel() {
    int count = before.length + 1;
    byte[] longer = Arrays.copyOf(parameters, parameters.length + Float.BYTES);
    requireDropped(
        LaneCounter.DROPPED_MISFIT, FrameMutator.withInt(longer, RawFrame.LENGTH, count));
  }

  @Test
  void shouldDropAndCountAFrameForALearnerThatIsNotHere() {
    requireDropped(
        LaneCounter.DROPPED_ABSENT, FrameMutator.withInt(parameters, RawFrame.TARGET, 2));
  }

  @Test
  void shouldDropAndCountAFrameThatComesTwice() {
    deliver(versions);
    deliver(parameters);
    float[] mixed = target.parameters().toArray();
    deliver(parameters);
    assertThat(lane.totals().get(LaneCounter.DROPPED_MISFIT)).isEqualTo(1);
    assertThat(target.parameters().toArray()).isEqualTo(mixed);
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 16, 32})
  void shouldMixAQuantizedPush(int bits) {
    quantize(bits);
    deliver(versions);
    deliver(parameters);
    assertThat(lane.totals().get(LearnerCounter.PUSHES_MIXED)).isEqualTo(1);
    // The error is at most one step of the 8-bit grid, 1/126, and is mixed in with the weight 1/2.
    assertThat(target.parameters().get(0)).isCloseTo((before[0] + 1) / 2, within(1f / 252));
  }

  @ParameterizedTest
  @ValueSource(floats = {Float.NaN, Float.POSITIVE_INFINITY, 1e30f})
  void shouldDropAndCountAQuantizedFrameOfADivergedModel(float value) {
    lane.models.get(SOURCE).learner().parameters().fill(value);
    quantize(Byte.SIZE);
    requireDropped(LaneCounter.DROPPED_INSANE, parameters);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, -1, 1 << 8 | 4, 1 << 30 | 8})
  void shouldDropAndCountAQuantizedFrameWithAnInvalidFirstWord(int word) {
    quantize(Byte.SIZE);
    requireDropped(
        LaneCounter.DROPPED_MALFORMED, FrameMutator.withInt(parameters, FIRST_VALUE, word));
  }

  @Test
  void shouldDropAndCountAQuantizedFrameThatEndsBeyondTheModel() {
    quantize(Byte.SIZE);
    requireDropped(
        LaneCounter.DROPPED_MALFORMED, FrameMutator.withInt(parameters, RawFrame.OFFSET, 1));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1, 10, 0",
    "0, 1, Infinity, 0",
    "1, 1, 10, 1",
    "2, 1, 10, 1",
    "0, 0, 10, 1",
    "0, 127, 10, 1",
    "0, 1, 0, 1",
    "0, 1, -1, 1",
    "0, 1, NaN, 1"
  })
  void shouldDropAndCountADemandThatNoPeerCanHaveMade(
      int source, int updateLength, double linkRate, int dropped) {
    byte[] demand = new byte[FrameWriter.valueFrameBytes()];
    UnsafeBuffer room = new UnsafeBuffer(BufferUtil.allocateDirectAligned(demand.length, 8));
    long value = new NodeDemand(updateLength, linkRate, 0).encode();
    new FrameWriter()
        .push(lane.key(), source, TARGET, 1, 0, 0)
        .encodeValue(room, 0, FrameKind.NODE_DEMAND, value);
    room.getBytes(0, demand);

    deliver(demand);

    assertThat(lane.totals().get(LaneCounter.DROPPED_MALFORMED)).isEqualTo(dropped);
  }

  /** Replaces the push with the one that a node sends to another machine. */
  private void quantize(int bits) {
    FrameWriter writer = new FrameWriter().push(lane.key(), SOURCE, TARGET, 1, 0, 0);
    int words = SliceQuantizer.words(before.length, bits);
    parameters = new byte[FrameWriter.parameterFrameBytes(words)];
    UnsafeBuffer room =
        new UnsafeBuffer(BufferUtil.allocateDirectAligned(versions.length + parameters.length, 8));
    writer.encodeVersions(room, 0, FrameKind.NODE_VERSIONS, new long[2], 0, 2);
    room.getBytes(0, versions);
    ParameterView payload = new ParameterView();
    writer.encodeQuantizedHeader(room, 0, 0, words, payload);
    new SliceQuantizer()
        .encode(lane.models.get(SOURCE).learner().parameters(), 0, before.length, bits, payload);
    room.getBytes(0, parameters);
  }

  private void requireDropped(LaneCounter reason, byte[] frame) {
    deliver(versions);
    deliver(frame);
    CounterTotals totals = lane.totals();
    assertThat(totals.get(reason)).isEqualTo(1);
    assertThat(totals.get(LaneCounter.FRAMES_RECEIVED)).isEqualTo(2);
    assertThat(totals.get(LearnerCounter.PUSHES_MIXED)).isZero();
    assertThat(target.parameters().toArray()).isEqualTo(before);
  }

  private void deliver(byte[] frame) {
    UnsafeBuffer bytes = new UnsafeBuffer(BufferUtil.allocateDirectAligned(frame.length, 8));
    bytes.putBytes(0, frame);
    lane.receiver.onFragment(bytes, 0, frame.length, header);
  }
}

package dev.starling.cluster.frames;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.message.FrameKind;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceQuantizer;
import dev.starling.wire.FrameFlyweight;
import dev.starling.wire.FrameWriter;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Pushes of one frame of versions and two of parameters, each of which comes twice. */
class DuplicatedPushesTest {
  private static final int PARAMETERS = 4;
  private static final long LAG_NS = 10;

  private final DelayedFrames held = new DelayedFrames();
  private final DuplicatedPushes copies = new DuplicatedPushes(held);
  private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(1_024));
  private final FrameFlyweight frame = new FrameFlyweight();

  @Test
  void shouldComeBehindThePushHoweverLongThatTakes() {
    assertThat(versions(1, 0)).isZero();
    assertThat(parameters(1, 0, 1_000)).isZero();
    assertThat(held.pollDue(Long.MAX_VALUE)).as("the push is not there whole").isNull();
    assertThat(parameters(1, 2, 2_000)).isZero();
    assertThat(held.pollDue(2_000 + LAG_NS - 1)).isNull();
    assertThat(nextOffset()).as("versions").isEqualTo(0);
    assertThat(frame.carriesVersions()).isTrue();
    assertThat(nextOffset()).isEqualTo(0);
    assertThat(nextOffset()).isEqualTo(2);
    assertThat(held.isEmpty()).isTrue();
  }

  @Test
  void shouldForgetThePushThatItsSourceGaveUp() {
    versions(1, 0);
    parameters(1, 0, 0);
    versions(2, 0);
    parameters(2, 0, 0);
    parameters(2, 2, 0);
    for (int k = 0; k < 3; k++) {
      nextOffset();
      assertThat(frame.pushSequence()).isEqualTo(2);
    }
    assertThat(held.isEmpty()).isTrue();
    assertThat(held.bytes()).as("room is used again").isEqualTo(3 * DelayedFrames.LEAST_ROOM_BYTES);
  }

  @Test
  void shouldLoseACopyWholeWhereAFrameHasNoRoom() {
    for (int i = 0; i < DelayedFrames.MAX_BYTES / DelayedFrames.LEAST_ROOM_BYTES - 1; i++) {
      held.hold(buffer, 0, 1, 0, Long.MAX_VALUE);
    }
    assertThat(versions(1, 0)).isZero();
    assertThat(parameters(1, 0, 0)).as("this frame and the one before").isEqualTo(2);
    assertThat(parameters(1, 2, 0)).isEqualTo(1);
    assertThat(held.pollDue(Long.MAX_VALUE - 1)).isNull();
  }

  @Test
  void shouldHoldTheCopyOfAQuantizedPushUntilItsLastParameter() {
    keep(writer(1).encodeVersions(buffer, 0, FrameKind.NODE_VERSIONS, new long[] {1}, 0, 1), 0);
    assertThat(DuplicatedPushes.handles(frame.kind())).isTrue();
    // Three words from parameter 1 on must not be taken for the end of four parameters.
    quantized(0, 1);
    quantized(1, 1);
    assertThat(DuplicatedPushes.handles(frame.kind())).isTrue();
    assertThat(held.pollDue(Long.MAX_VALUE)).isNull();

    quantized(2, 2);

    assertThat(new int[] {nextOffset(), nextOffset(), nextOffset(), nextOffset()})
        .containsExactly(0, 0, 1, 2);
    assertThat(held.isEmpty()).isTrue();
  }

  private void quantized(int from, int count) {
    try (ParameterVector model = ParameterVector.allocate(PARAMETERS)) {
      int words = SliceQuantizer.words(count, Byte.SIZE);
      ParameterView payload = new ParameterView();
      writer(1).encodeQuantizedHeader(buffer, 0, from, words, payload);
      new SliceQuantizer().encode(model, from, count, Byte.SIZE, payload);
      keep(FrameWriter.parameterFrameBytes(words), 0);
    }
  }

  private int versions(long sequence, long nowNs) {
    int bytes =
        writer(sequence).encodeVersions(buffer, 0, FrameKind.PUSH_VERSIONS, new long[] {1}, 0, 1);
    return keep(bytes, nowNs);
  }

  private int parameters(long sequence, int from, long nowNs) {
    try (ParameterVector model = ParameterVector.allocate(PARAMETERS)) {
      int bytes =
          writer(sequence)
              .encodeParameters(buffer, 0, FrameKind.PUSH_PARAMETERS, model, from, PARAMETERS / 2);
      return keep(bytes, nowNs);
    }
  }

  private int keep(int bytes, long nowNs) {
    frame.wrap(buffer, 0, bytes, 0, 1);
    return copies.keep(frame, PARAMETERS, buffer, 0, bytes, nowNs + LAG_NS);
  }

  private int nextOffset() {
    DelayedFrames.Held next = held.pollDue(Long.MAX_VALUE - 1);
    frame.wrap(next.bytes(), 0, next.length(), next.session(), 1);
    held.giveBack(next);
    return frame.offset();
  }

  private static FrameWriter writer(long sequence) {
    FrameWriter writer = new FrameWriter();
    writer.push(1, 3, 5, sequence, 0, 0);
    return writer;
  }
}

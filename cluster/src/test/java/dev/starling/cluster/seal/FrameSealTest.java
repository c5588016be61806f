package dev.starling.cluster.seal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Frames from one node to a lane of another, with whoever changes or keeps them on their way. */
class FrameSealTest {
  private static final RunSecret SECRET = new RunSecret(1, 2, 3, 4);
  private static final RunSecret OTHER_SECRET = new RunSecret(1, 2, 3, 5);
  private static final long RUN = 77;
  private static final int STREAM = 1001;
  private static final int SESSION = 5;
  private static final int MAX_BYTES = 1024;
  private static final String TEXT = "some frame of a model";

  private final RunSeal here = new RunSeal(SECRET, RUN);
  private final RunSeal there = new RunSeal(SECRET, RUN);
  private final FrameSealer sealer = here.newSealer(STREAM, SESSION, MAX_BYTES);
  private FrameOpener opener;

  @BeforeEach
  void listen() {
    opener = new FrameOpener(there, MAX_BYTES);
  }

  @Test
  void shouldOpenWhatTheOtherNodeHasSealed() {
    for (int i = 0; i < 3; i++) {
      byte[] sealed = seal(sealer, TEXT + i);
      assertThat(new String(sealed, StandardCharsets.UTF_8)).doesNotContain("frame");
      assertThat(open(sealed)).isEqualTo(SealFault.NONE);
      assertThat(opened()).isEqualTo(TEXT + i);
    }
  }

  @Test
  void shouldGoOnAfterFramesThatWereLost() {
    open(seal(sealer, "first"));
    seal(sealer, "lost");
    assertThat(open(seal(sealer, TEXT))).isEqualTo(SealFault.NONE);
  }

  @Test
  void shouldRefuseWhatHasComeBefore() {
    byte[] first = seal(sealer, TEXT);
    byte[] second = seal(sealer, TEXT);
    assertThat(open(first)).isEqualTo(SealFault.NONE);
    assertThat(open(first)).isEqualTo(SealFault.REPLAYED);
    assertThat(open(second)).isEqualTo(SealFault.NONE);
    assertThat(open(first)).isEqualTo(SealFault.REPLAYED);
    assertThat(open(second, STREAM, SESSION + 1))
        .as("by a publication of somebody else")
        .isEqualTo(SealFault.REPLAYED);
  }

  @Test
  void shouldRefuseWhatAnEarlierStartOfTheNodeHasHeard() {
    byte[] before = seal(sealer, TEXT);
    open(before);
    listen();
    // A node that starts anew draws new streams.
    assertThat(open(before, STREAM + 10, SESSION)).isEqualTo(SealFault.MISDIRECTED);
    UnsafeBuffer changed = new UnsafeBuffer(before);
    changed.putInt(SealLayout.STREAM_OFFSET, STREAM + 10, SealLayout.ORDER);
    assertThat(open(before, STREAM + 10, SESSION)).isEqualTo(SealFault.FORGED);
  }

  @Test
  void shouldRefuseWhatItHasSealedItself() {
    byte[] own = seal(there.newSealer(STREAM, SESSION, MAX_BYTES), TEXT);
    assertThat(open(own)).isEqualTo(SealFault.REFLECTED);
  }

  @Test
  void shouldRefuseAFrameInWhichAnyBitWasChanged() {
    byte[] sealed = seal(sealer, TEXT);
    for (int bit = 0; bit < sealed.length * Byte.SIZE; bit++) {
      byte[] changed = sealed.clone();
      int at = bit / Byte.SIZE;
      changed[at] = (byte) (changed[at] ^ (1 << (bit % Byte.SIZE)));
      assertThat(open(changed)).as("bit %d", bit).isNotEqualTo(SealFault.NONE);
    }
    assertThat(open(sealed)).as("the frame itself").isEqualTo(SealFault.NONE);
  }

  @Test
  void shouldRefuseFramesOfOtherRunsAndThoseThatAreNotSealed() {
    RunSeal former = new RunSeal(OTHER_SECRET, RUN + 1);
    assertThat(open(seal(former.newSealer(STREAM, SESSION, MAX_BYTES), TEXT)))
        .isEqualTo(SealFault.FOREIGN_RUN);
    RunSeal ofThatName = new RunSeal(OTHER_SECRET, RUN);
    assertThat(open(seal(ofThatName.newSealer(STREAM, SESSION, MAX_BYTES), TEXT)))
        .isEqualTo(SealFault.FORGED);
    assertThat(open(new byte[MAX_BYTES])).isEqualTo(SealFault.UNSEALED);
    assertThat(open(new byte[1])).isEqualTo(SealFault.UNSEALED);
  }

  /** Reusing a key with the same nonce would reveal the XOR of both frames. */
  @Test
  void shouldNeverSealTwoFramesAlike() {
    Set<String> seen = new HashSet<>();
    for (int start = 0; start < 20; start++) {
      RunSeal node = new RunSeal(SECRET, RUN);
      for (int publication = 0; publication < 3; publication++) {
        FrameSealer each = node.newSealer(STREAM, SESSION, MAX_BYTES);
        for (int frame = 0; frame < 5; frame++) {
          byte[] sealed = seal(each, TEXT);
          String closed =
              new String(
                  sealed,
                  SealLayout.HEADER_BYTES,
                  sealed.length - SealLayout.HEADER_BYTES,
                  StandardCharsets.ISO_8859_1);
          assertThat(seen.add(closed)).isTrue();
        }
      }
    }
  }

  private static byte[] seal(FrameSealer sealer, String text) {
    byte[] frame = text.getBytes(StandardCharsets.UTF_8);
    byte[] room = new byte[frame.length + FrameSealer.OVERHEAD_BYTES];
    UnsafeBuffer buffer = new UnsafeBuffer(room);
    buffer.putBytes(FrameSealer.FRAME_OFFSET, frame);
    sealer.seal(buffer, 0, room.length);
    return room;
  }

  private SealFault open(byte[] sealed) {
    return open(sealed, STREAM, SESSION);
  }

  private SealFault open(byte[] sealed, int stream, int session) {
    return opener.open(new UnsafeBuffer(sealed), 0, sealed.length, stream, session);
  }

  private String opened() {
    byte[] frame = new byte[opener.frameBytes()];
    opener.frame().getBytes(0, frame);
    return new String(frame, StandardCharsets.UTF_8);
  }
}

package dev.starling.cluster.seal;

import static dev.starling.cluster.seal.SealLayout.ORDER;

import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import org.agrona.MutableDirectBuffer;

/**
 * Encrypts and authenticates the frames of one publication, in place in their claimed range. Each
 * sealer has its own key and counts from 0, so that no nonce repeats under a key: a publication
 * that is reopened after an outage, or used for another run, needs a new sealer. Used by the
 * sending lane's thread.
 */
public final class FrameSealer {
  public static final int OVERHEAD_BYTES = SealLayout.HEADER_BYTES + SealLayout.TAG_BYTES;

  /** Offset of the frame within the claimed range. */
  public static final int FRAME_OFFSET = SealLayout.HEADER_BYTES;

  private final RunSeal seal;
  private final long sender;
  private final int stream;
  private final SealKey key;
  private final Cipher cipher = SealLayout.newCipher();

  /** Scratch array: the JDK encrypts arrays faster than off-heap memory, even with the copies. */
  private final byte[] bytes;

  private long number;

  FrameSealer(RunSeal seal, long sender, int stream, int session, int maxBytes) {
    this.seal = seal;
    this.sender = sender;
    this.stream = stream;
    key = new SealKey(seal.secret(), sender, stream, session);
    bytes = new byte[maxBytes];
  }

  public boolean isOf(RunSeal asked) {
    return seal == asked;
  }

  /**
   * Seals the frame that was written {@link #FRAME_OFFSET} bytes into the claimed range.
   *
   * @param roomBytes length of the range: the frame plus {@link #OVERHEAD_BYTES}
   */
  public void seal(MutableDirectBuffer buffer, int roomOffset, int roomBytes) {
    int frameOffset = roomOffset + FRAME_OFFSET;
    int frameBytes = roomBytes - OVERHEAD_BYTES;
    buffer.getBytes(frameOffset, bytes, 0, frameBytes);
    int sealedBytes;
    try {
      cipher.init(Cipher.ENCRYPT_MODE, key.key(), key.nonceOf(number));
      sealedBytes = cipher.doFinal(bytes, 0, frameBytes, bytes, 0);
    } catch (GeneralSecurityException fault) {
      throw new IllegalStateException("cannot encrypt a frame", fault);
    }
    buffer.putInt(roomOffset + SealLayout.PROTOCOL_OFFSET, SealLayout.PROTOCOL, ORDER);
    buffer.putInt(roomOffset + SealLayout.STREAM_OFFSET, stream, ORDER);
    buffer.putLong(roomOffset + SealLayout.RUN_OFFSET, seal.run(), ORDER);
    buffer.putLong(roomOffset + SealLayout.SENDER_OFFSET, sender, ORDER);
    buffer.putLong(roomOffset + SealLayout.NUMBER_OFFSET, number, ORDER);
    buffer.putBytes(frameOffset, bytes, 0, sealedBytes);
    number++;
  }
}

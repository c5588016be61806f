package dev.starling.cluster.seal;

import static dev.starling.cluster.seal.SealLayout.ORDER;

import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Authenticates and decrypts the frames that one lane receives from other machines, into a reused
 * buffer. A sender is remembered only after its first authentic frame, so only nodes of the run
 * consume memory here. Aeron delivers a publication's frames in order, so a sequence number that
 * does not exceed the sender's last one is a replay. Used by the lane's thread.
 */
public final class FrameOpener {
  private final RunSeal seal;
  private final Long2ObjectHashMap<Sender> senders = new Long2ObjectHashMap<>();
  private final Cipher cipher = SealLayout.newCipher();
  private final byte[] closed;
  private final byte[] open;
  private final UnsafeBuffer frame;
  private int frameBytes;

  /**
   * @param maxBytes maximum size of a sealed frame
   */
  public FrameOpener(RunSeal seal, int maxBytes) {
    this.seal = seal;
    closed = new byte[maxBytes];
    open = new byte[maxBytes];
    frame = new UnsafeBuffer(BufferUtil.allocateDirectAligned(maxBytes, Long.BYTES));
  }

  /** The key and replay state of one authenticated sender. */
  private static final class Sender {
    private final SealKey key;
    private final int session;
    private long newest = -1;

    Sender(SealKey key, int session) {
      this.key = key;
      this.session = session;
    }
  }

  /**
   * Authenticates and decrypts a frame.
   *
   * @param stream Aeron stream id on which the frame arrived
   * @param session Aeron session id of the sending publication
   * @return {@link SealFault#NONE}, or the reason for rejecting the frame
   */
  public SealFault open(DirectBuffer buffer, int offset, int length, int stream, int session) {
    if (length <= FrameSealer.OVERHEAD_BYTES
        || length > closed.length
        || buffer.getInt(offset + SealLayout.PROTOCOL_OFFSET, ORDER) != SealLayout.PROTOCOL) {
      return SealFault.UNSEALED;
    }
    if (buffer.getLong(offset + SealLayout.RUN_OFFSET, ORDER) != seal.run()) {
      return SealFault.FOREIGN_RUN;
    }
    long id = buffer.getLong(offset + SealLayout.SENDER_OFFSET, ORDER);
    if (seal.isOwn(id)) {
      return SealFault.REFLECTED;
    }
    if (buffer.getInt(offset + SealLayout.STREAM_OFFSET, ORDER) != stream) {
      return SealFault.MISDIRECTED;
    }
    Sender known = senders.get(id);
    Sender sender =
        known == null
            ? new Sender(new SealKey(seal.secret(), id, stream, session), session)
            : known;
    long number = buffer.getLong(offset + SealLayout.NUMBER_OFFSET, ORDER);
    if (number <= sender.newest || session != sender.session) {
      return SealFault.REPLAYED;
    }
    if (!decipher(sender.key, number, buffer, offset, length)) {
      return SealFault.FORGED;
    }
    sender.newest = number;
    if (known == null) {
      senders.put(id, sender);
    }
    return SealFault.NONE;
  }

  private boolean decipher(SealKey key, long number, DirectBuffer buffer, int offset, int length) {
    int closedBytes = length - SealLayout.HEADER_BYTES;
    buffer.getBytes(offset + SealLayout.HEADER_BYTES, closed, 0, closedBytes);
    try {
      cipher.init(Cipher.DECRYPT_MODE, key.key(), key.nonceOf(number));
      frameBytes = cipher.doFinal(closed, 0, closedBytes, open, 0);
    } catch (AEADBadTagException forged) {
      return false;
    } catch (GeneralSecurityException fault) {
      throw new IllegalStateException("cannot decrypt a frame", fault);
    }
    frame.putBytes(0, open, 0, frameBytes);
    return true;
  }

  /**
   * Returns the plaintext of the last opened frame, at offset 0. The caller may modify it until the
   * next frame is opened.
   */
  public MutableDirectBuffer frame() {
    return frame;
  }

  /** Returns the length of the last opened frame. */
  public int frameBytes() {
    return frameBytes;
  }
}

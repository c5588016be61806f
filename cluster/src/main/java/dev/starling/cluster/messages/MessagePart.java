package dev.starling.cluster.messages;

import dev.starling.check.Check;
import dev.starling.kryo.StarlingKryoSerializer;

/**
 * A fragment of a message that is too large to send whole. Fragments must arrive in order, or the
 * message is dropped. It is a {@link CoordinatorMessage} so that a gate can forward it. Immutable
 * by convention: the bytes are not copied.
 *
 * @param message the id of the fragmented message
 * @param index position of this fragment, from 0
 * @param count number of fragments
 * @param bytes at most {@value #MAX_BYTES}
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record MessagePart(long message, int index, int count, byte[] bytes)
    implements CoordinatorMessage {
  /**
   * Well below {@code maximum-frame-size}, so that other messages can pass between two fragments.
   */
  static final int MAX_BYTES = 1 << 20;

  private static final int MAX_COUNT = StarlingKryoSerializer.MAX_MESSAGE_BYTES / MAX_BYTES;

  public MessagePart {
    if (count < 1 || count > MAX_COUNT || index < 0 || index >= count) {
      throw new IllegalArgumentException(
          "there is no part " + index + " of " + count + ", of " + MAX_COUNT + " at most");
    }
    Check.argument(
        bytes.length <= MAX_BYTES, "a part has at most %s bytes, not %s", MAX_BYTES, bytes.length);
  }

  boolean isLast() {
    return index == count - 1;
  }
}

package dev.starling.cluster.messages;

import java.io.ByteArrayOutputStream;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reassembles fragmented messages from any number of senders. An incomplete message is dropped if a
 * fragment is missing, if its sender falls silent, or if the buffer is full. Used by one thread.
 */
final class PartJoiner {
  private final Map<Long, Begun> begun = new LinkedHashMap<>();
  private final long maxBytes;
  private long heldBytes;
  private int dropped;

  /** Creates a joiner that buffers at most {@code maxBytes} of incomplete messages. */
  PartJoiner(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Adds a fragment, and returns the message's bytes if it is now complete. */
  Optional<byte[]> add(MessagePart part) {
    if (part.index() == 0) {
      begun.putIfAbsent(part.message(), new Begun());
    }
    Begun message = begun.get(part.message());
    if (message == null) {
      // The message has already been dropped.
      return Optional.empty();
    }
    if (message.parts != part.index()) {
      drop(part.message());
      return Optional.empty();
    }
    message.add(part.bytes());
    heldBytes += part.bytes().length;
    if (part.isLast()) {
      forget(part.message());
      return Optional.of(message.bytes.toByteArray());
    }
    while (heldBytes > maxBytes) {
      drop(begun.keySet().iterator().next());
    }
    return Optional.empty();
  }

  /** Drops the messages that have received no fragment since the last call. */
  void dropSilent() {
    for (Iterator<Begun> each = begun.values().iterator(); each.hasNext(); ) {
      Begun message = each.next();
      if (message.isSilent) {
        each.remove();
        heldBytes -= message.bytes.size();
        dropped++;
      }
      message.isSilent = true;
    }
  }

  /** Returns whether no message is incomplete. */
  boolean isIdle() {
    return begun.isEmpty();
  }

  /** Returns the number of messages dropped so far. */
  int dropped() {
    return dropped;
  }

  private void drop(long message) {
    forget(message);
    dropped++;
  }

  private void forget(long message) {
    heldBytes -= begun.remove(message).bytes.size();
  }

  /** An incomplete message. */
  private static final class Begun {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private int parts;
    private boolean isSilent;

    private void add(byte[] more) {
      bytes.writeBytes(more);
      parts++;
      isSilent = false;
    }
  }
}

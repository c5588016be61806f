package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import dev.starling.actor.ControlMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages whose size grows with the number of learners. Akka drops a message above its
 * {@code maximum-frame-size}, so large messages are fragmented, and {@link WholeMessages}
 * reassembles them. Thread-safe.
 */
public final class MessageParts {
  /** The sender for a run in which all receivers are in this process. */
  public static final MessageParts NONE = new MessageParts(message -> new byte[0]);

  /**
   * Up to this many learners, at about 100 bytes each, no message is too large. Messages of larger
   * runs are serialized an extra time to find their size.
   */
  public static final int FEW_LEARNERS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(MessageParts.class);

  private final Function<ControlMessage, byte[]> writer;

  private MessageParts(Function<ControlMessage, byte[]> writer) {
    this.writer = writer;
  }

  /** Returns a sender that uses the serializer of {@code system}. */
  public static MessageParts of(ActorSystem<?> system) {
    Serialization serialization = SerializationExtension.get(Adapter.toClassic(system));
    return new MessageParts(message -> serialization.serialize(message).get());
  }

  /** Sends a message that may be large in any run. */
  public <M extends ControlMessage> void tell(ActorRef<M> receiver, M message) {
    tell(receiver, message, Integer.MAX_VALUE);
  }

  /** Sends a message that belongs to a run of {@code learners} learners. */
  public <M extends ControlMessage> void tell(ActorRef<M> receiver, M message, int learners) {
    tell(List.of(receiver), message, learners);
  }

  /** Sends one message to several receivers, serializing it at most once to find its size. */
  public <M extends ControlMessage> void tell(
      Collection<ActorRef<M>> receivers, M message, int learners) {
    boolean mayBeLarge =
        learners > FEW_LEARNERS && receivers.stream().anyMatch(MessageParts::isElsewhere);
    List<MessagePart> parts = mayBeLarge ? cut(message) : List.of();
    for (ActorRef<M> receiver : receivers) {
      if (parts.isEmpty() || !isElsewhere(receiver)) {
        receiver.tell(message);
      } else {
        ActorRef<ControlMessage> joining = receiver.unsafeUpcast();
        parts.forEach(joining::tell);
      }
    }
  }

  private static boolean isElsewhere(ActorRef<?> receiver) {
    return receiver.path().address().hasGlobalScope();
  }

  /** Returns the fragments of a message; none if it fits whole or cannot be serialized. */
  private List<MessagePart> cut(ControlMessage message) {
    byte[] bytes;
    try {
      bytes = writer.apply(message);
    } catch (IllegalArgumentException tooLarge) {
      // Akka will fail in the same way, and drop the message.
      LOG.error("a message cannot be sent to other nodes: {}", tooLarge.getMessage());
      return List.of();
    }
    List<MessagePart> parts = new ArrayList<>();
    if (bytes.length > MessagePart.MAX_BYTES) {
      long id = UUID.randomUUID().getMostSignificantBits();
      int count = 1 + (bytes.length - 1) / MessagePart.MAX_BYTES;
      for (int from = 0; from < bytes.length; from += MessagePart.MAX_BYTES) {
        int to = Math.min(bytes.length, from + MessagePart.MAX_BYTES);
        parts.add(new MessagePart(id, parts.size(), count, Arrays.copyOfRange(bytes, from, to)));
      }
    }
    return List.copyOf(parts);
  }
}

package dev.starling.cluster.messages;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.SerializationExtension;
import dev.starling.actor.ControlMessage;
import dev.starling.kryo.MalformedMessageException;
import dev.starling.kryo.StarlingKryoSerializer;
import java.time.Duration;
import java.util.Optional;

/**
 * Intercepts the fragments that {@link MessageParts} sends, and delivers reassembled messages to an
 * actor.
 *
 * @param <M> the actor's message type
 */
public final class WholeMessages<M extends ControlMessage>
    extends BehaviorInterceptor<ControlMessage, M> {
  /** The reassembly buffer of one actor: enough for the largest results of two nodes. */
  private static final long MAX_HELD_BYTES = 2L * StarlingKryoSerializer.MAX_MESSAGE_BYTES;

  /** An incomplete message is dropped after one to two of these periods without a fragment. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final PartJoiner joiner = new PartJoiner(MAX_HELD_BYTES);
  private int droppedBefore;
  private boolean isWatching;

  private WholeMessages() {
    super(ControlMessage.class);
  }

  /** Returns {@code actor} with reassembly. */
  public static <M extends ControlMessage> Behavior<M> joined(Behavior<M> actor) {
    return Behaviors.<ControlMessage, M>intercept(WholeMessages::new, actor).narrow();
  }

  @Override
  @SuppressWarnings("unchecked") // Any message other than a fragment or a tick is the actor's.
  public Behavior<M> aroundReceive(
      TypedActorContext<ControlMessage> context, ControlMessage message, ReceiveTarget<M> actor) {
    ActorContext<ControlMessage> here = context.asJava();
    if (message instanceof MessagePart part) {
      Optional<byte[]> whole = joiner.add(part);
      tend(here);
      return whole
          .flatMap(bytes -> read(here, bytes))
          .map(read -> actor.apply(context, (M) read))
          .orElseGet(Behaviors::same);
    }
    if (message instanceof Tend) {
      isWatching = false;
      joiner.dropSilent();
      tend(here);
      return Behaviors.same();
    }
    return actor.apply(context, (M) message);
  }

  private static Optional<Object> read(ActorContext<?> context, byte[] whole) {
    try {
      return Optional.of(
          SerializationExtension.get(Adapter.toClassic(context.getSystem()))
              .deserialize(whole, StarlingKryoSerializer.IDENTIFIER, "")
              .get());
    } catch (MalformedMessageException refused) {
      context.getLog().warn("a reassembled message is malformed: {}", refused.getMessage());
      return Optional.empty();
    }
  }

  private void tend(ActorContext<ControlMessage> context) {
    if (joiner.dropped() > droppedBefore) {
      droppedBefore = joiner.dropped();
      context
          .getLog()
          .warn("{} fragmented messages were incomplete and have been dropped", droppedBefore);
    }
    if (!isWatching && !joiner.isIdle()) {
      isWatching = true;
      context.scheduleOnce(TIMEOUT, context.getSelf(), new Tend());
    }
  }

  /** The tick at which messages of silent senders are dropped. */
  private record Tend() implements ControlMessage, NoSerializationVerificationNeeded {}
}

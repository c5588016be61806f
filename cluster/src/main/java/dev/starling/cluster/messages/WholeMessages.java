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
 * Lets an actor hear messages whole that {@link MessageParts} has sent in parts.
 *
 * @param <M> what the actor is told
 */
public final class WholeMessages<M extends ControlMessage>
    extends BehaviorInterceptor<ControlMessage, M> {
  /** Of the parts that one actor keeps: the largest results of two nodes. */
  private static final long MAX_HELD_BYTES = 2L * StarlingKryoSerializer.MAX_MESSAGE_BYTES;

  /** A sender has gone of whose message nothing has come for so long, or for up to twice that. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final PartJoiner joiner = new PartJoiner(MAX_HELD_BYTES);
  private int droppedBefore;
  private boolean isWatching;

  private WholeMessages() {
    super(ControlMessage.class);
  }

  /** The same actor, which also takes parts. */
  public static <M extends ControlMessage> Behavior<M> joined(Behavior<M> actor) {
    return Behaviors.<ControlMessage, M>intercept(WholeMessages::new, actor).narrow();
  }

  @Override
  @SuppressWarnings("unchecked") // Only parts come beside what the actor is told.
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
      context.getLog().warn("what came in parts is no message: {}", refused.getMessage());
      return Optional.empty();
    }
  }

  private void tend(ActorContext<ControlMessage> context) {
    if (joiner.dropped() > droppedBefore) {
      droppedBefore = joiner.dropped();
      context
          .getLog()
          .warn("{} large messages have come in part only, and were dropped", droppedBefore);
    }
    if (!isWatching && !joiner.isIdle()) {
      isWatching = true;
      context.scheduleOnce(TIMEOUT, context.getSelf(), new Tend());
    }
  }

  /** Time to look for messages of senders that have gone. */
  private record Tend() implements ControlMessage, NoSerializationVerificationNeeded {}
}

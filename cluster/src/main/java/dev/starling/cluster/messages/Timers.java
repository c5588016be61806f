package dev.starling.cluster.messages;

import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import java.util.function.Function;

/** Runs tasks later on the thread of an actor, in real or in virtual time. */
public interface Timers {
  /** The time that it takes, at most, to build and send one learner's part of a state or a plan. */
  Duration BATCH_PER_LEARNER = Duration.ofNanos(10_000);

  void after(Duration delay, Runnable task);

  /**
   * Runs a task that reports on so many learners, late enough for it to cover a burst of changes.
   */
  default void afterBurst(int learners, Runnable task) {
    after(BATCH_PER_LEARNER.multipliedBy(learners), task);
  }

  /** Returns timers that send each task to an actor, wrapped by {@code message}. */
  static <M> Timers of(ActorContext<M> context, Function<Runnable, M> message) {
    return (delay, task) -> {
      // Akka's scheduler would round up to its tick.
      if (delay.toMillis() == 0) {
        context.getSelf().tell(message.apply(task));
      } else {
        context.scheduleOnce(delay, context.getSelf(), message.apply(task));
      }
    };
  }
}

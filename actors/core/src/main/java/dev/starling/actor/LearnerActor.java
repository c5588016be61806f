package dev.starling.actor;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

/**
 * The Akka actor of one learner. It takes a slot on its lane (worker thread) when a run starts, and
 * releases the slot on that thread however the actor ends, because a frame that reached a freed θ
 * would crash the JVM. Supervision never restarts it: a failure is reported to the lane, and stops
 * the actor.
 */
public final class LearnerActor extends AbstractBehavior<LearnerMessage> {
  private final int learner;
  private final LearnerLane lane;

  private LearnerLane.Slot slot;

  private LearnerActor(ActorContext<LearnerMessage> context, int learner, LearnerLane lane) {
    super(context);
    this.learner = learner;
    this.lane = lane;
  }

  /** Creates the behavior of a learner that runs on {@code lane}'s thread. */
  public static Behavior<LearnerMessage> create(int learner, LearnerLane lane) {
    return Behaviors.setup(context -> new LearnerActor(context, learner, lane));
  }

  /** Avoids Akka's receive builder, whose handlers allocate 70 bytes per message. */
  @Override
  public Receive<LearnerMessage> createReceive() {
    return new Receive<>() {
      @Override
      public Behavior<LearnerMessage> receiveMessage(LearnerMessage message) {
        return onMessage(message);
      }

      @Override
      public Behavior<LearnerMessage> receiveSignal(Signal signal) {
        return signal instanceof PostStop || signal instanceof PreRestart
            ? onEnd()
            : Behaviors.unhandled();
      }
    };
  }

  private Behavior<LearnerMessage> onMessage(LearnerMessage message) {
    if (slot != null && !slot.isTaken()) {
      slot = null;
    }
    try {
      if (message == LearnerMessage.Step.INSTANCE && slot != null) {
        slot.step();
      } else if (message == LearnerMessage.Start.INSTANCE && slot == null) {
        slot = lane.claimSlot(learner, getContext().getSelf()).orElse(null);
      } else if (message == LearnerMessage.Stop.INSTANCE && slot != null) {
        getContext().pipeToSelf(slot.saveAndLeave(), (done, fault) -> new Saved());
      } else if (message == LearnerMessage.Stop.INSTANCE || message instanceof Saved) {
        return Behaviors.stopped();
      }
    } catch (Throwable fault) {
      lane.onFailed(learner, fault);
      if (fault instanceof OutOfMemoryError || fault instanceof InternalError) {
        throw fault;
      }
      // Akka would end the JVM for a StackOverflowError or a LinkageError of a user's class.
      return Behaviors.stopped();
    }
    return this;
  }

  private Behavior<LearnerMessage> onEnd() {
    if (slot != null) {
      slot.leave();
    }
    return this;
  }

  /** The last checkpoint has been written or abandoned. */
  record Saved() implements LearnerMessage, NoSerializationVerificationNeeded {}
}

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
import java.util.concurrent.CancellationException;

/**
 * The Akka actor of one learner. It takes a slot on its lane (worker thread) when a run starts, and
 * releases the slot on that thread however the actor ends, because a frame that reached a freed θ
 * would crash the JVM. Supervision never restarts it: a failure is reported to the sender of the
 * start message, and stops the actor.
 */
public final class LearnerActor extends AbstractBehavior<LearnerMessage> {
  private final int learner;
  private final LearnerLane lane;

  private LearnerLane.Slot slot;
  private LearnerMessage.Start start;
  private boolean handingOver;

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
    if (message == LearnerMessage.Step.INSTANCE) {
      return onStep();
    } else if (message == LearnerMessage.Stop.INSTANCE) {
      return onStop();
    } else if (message instanceof LearnerMessage.Start asked) {
      return onStart(asked);
    } else if (message instanceof Loaded loaded) {
      return onLoaded(loaded);
    } else if (message instanceof Found found) {
      return onFound(found);
    } else if (message instanceof HandedOver handed) {
      return onHandedOver(handed);
    }
    return Behaviors.unhandled();
  }

  private Behavior<LearnerMessage> onStart(LearnerMessage.Start next) {
    if (!lane.isPrepared(next.runId()) || handingOver) {
      return this;
    }
    // A known run without a slot means that the rows or the state are still being read.
    boolean isKnown = start != null && start.runId().equals(next.runId());
    if (isKnown && slot != null && slot.isTaken()) {
      // Later events go to the most recent requester.
      start = next;
      acknowledge(next);
    } else if (!isKnown || slot != null) {
      leaveSlot();
      start = next;
      lane.loadRows(learner)
          .ifPresentOrElse(
              rows -> getContext().pipeToSelf(rows, (any, fault) -> new Loaded(next, fault)),
              () -> findState(next));
    }
    return this;
  }

  @SuppressWarnings("ReferenceEquality") // As in onFound.
  private Behavior<LearnerMessage> onLoaded(Loaded loaded) {
    if (loaded.start() != start) {
      return this;
    }
    if (!lane.isPrepared(start.runId()) || loaded.fault() instanceof CancellationException) {
      start = null;
    } else if (loaded.fault() != null) {
      report(loaded.fault());
      return Behaviors.stopped();
    } else {
      findState(start);
    }
    return this;
  }

  private void findState(LearnerMessage.Start asked) {
    if (asked.returns()) {
      getContext()
          .pipeToSelf(
              lane.find(asked.runId(), learner),
              (state, fault) -> new Found(asked, fault == null ? state : StartingState.NEXT_PUSH));
    } else {
      takeSlot(StartingState.NEW);
    }
  }

  // Compare by identity: only the latest lookup counts, not an earlier one with an equal request.
  @SuppressWarnings("ReferenceEquality")
  private Behavior<LearnerMessage> onFound(Found found) {
    if (found.start() != start || handingOver) {
      return this;
    }
    if (lane.isPrepared(start.runId())) {
      takeSlot(found.state().knowing(start.updates()));
    } else {
      start = null;
    }
    return this;
  }

  private void takeSlot(StartingState state) {
    try {
      slot =
          lane.learnerSlot(
              start.runId(), learner, start.incarnation(), state, getContext().getSelf());
    } catch (RuntimeException | Error fault) {
      report(fault);
      throw fault;
    }
    acknowledge(start);
  }

  private void acknowledge(LearnerMessage.Start asked) {
    asked
        .replyTo()
        .tell(
            new LearnerEvent.Started(
                asked.runId(),
                learner,
                lane.node(),
                slot.incarnation(),
                slot.source(),
                slot.updates()));
  }

  private Behavior<LearnerMessage> onStep() {
    if (slot != null && !slot.isTaken() && !handingOver) {
      slot = null;
      start = null;
    } else if (slot != null) {
      try {
        slot.step();
      } catch (RuntimeException | Error fault) {
        report(fault);
        throw fault;
      }
    }
    return this;
  }

  private Behavior<LearnerMessage> onStop() {
    if (slot == null || !slot.isTaken()) {
      return Behaviors.stopped();
    }
    handingOver = true;
    long updates = slot.updates();
    getContext().pipeToSelf(slot.handOver(), (done, fault) -> new HandedOver(updates));
    return this;
  }

  private Behavior<LearnerMessage> onHandedOver(HandedOver handed) {
    start
        .replyTo()
        .tell(new LearnerEvent.Left(start.runId(), learner, lane.node(), handed.updates()));
    return Behaviors.stopped();
  }

  private Behavior<LearnerMessage> onEnd() {
    leaveSlot();
    if (start != null) {
      lane.releaseRows(start.runId(), learner);
    }
    return this;
  }

  private void report(Throwable fault) {
    String cause = lane.describeFailure(learner, fault);
    start.replyTo().tell(new LearnerEvent.Failed(start.runId(), learner, cause));
  }

  private void leaveSlot() {
    if (slot != null) {
      slot.leave();
      slot = null;
    }
  }

  /** Messages that the actor sends to itself; they never leave the lane. */
  sealed interface Own extends LearnerMessage, NoSerializationVerificationNeeded {}

  private record Loaded(LearnerMessage.Start start, Throwable fault) implements Own {}

  private record Found(LearnerMessage.Start start, StartingState state) implements Own {}

  private record HandedOver(long updates) implements Own {}
}

package dev.starling.actor;

/** The commands that a learner's actor accepts. They never leave the learner's node. */
public sealed interface LearnerMessage extends ControlMessage
    permits LearnerMessage.Start, LearnerMessage.Step, LearnerMessage.Stop, LearnerActor.Saved {
  /**
   * Tells the learner to take the slot that its lane has ready, if there is one. May be repeated.
   */
  enum Start implements LearnerMessage {
    INSTANCE
  }

  /** Runs one mini-batch. */
  enum Step implements LearnerMessage {
    INSTANCE
  }

  /**
   * Tells the learner to write a checkpoint, release its slot and stop, because its node shuts
   * down.
   */
  enum Stop implements LearnerMessage {
    INSTANCE
  }
}

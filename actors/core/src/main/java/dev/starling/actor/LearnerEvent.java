package dev.starling.actor;

/** Events that a learner's actor sends to the actor that started it. */
public sealed interface LearnerEvent extends ControlMessage {

  /**
   * The learner has taken its slot on {@code node}. Its clocks are running if the run's clocks are
   * running on that node; otherwise they start together.
   *
   * @param incarnation the incarnation that took the slot, which may differ from the one just
   *     requested
   * @param source the source of the learner's initial model
   * @param updates the learner's updates in the model, across all incarnations
   */
  record Started(
      String runId, int learner, String node, int incarnation, StateSource source, long updates)
      implements LearnerEvent {}

  /**
   * The learner has left its slot on {@code node} because its shard is being rebalanced. Its
   * checkpoint, if enabled, is written, so it can be restarted at once.
   *
   * @param updates the learner's updates in its model
   */
  record Left(String runId, int learner, String node, long updates) implements LearnerEvent {}

  /** The learner's actor is stopping after an exception; {@code cause} is a single line. */
  record Failed(String runId, int learner, String cause) implements LearnerEvent {}
}

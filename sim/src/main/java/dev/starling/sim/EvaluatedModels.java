package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.stage.StageProtocol;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import org.agrona.CloseHelper;

/**
 * Provides the model on which a learner is evaluated: its own, or the replica that its stage
 * belongs to. Used by one thread.
 */
final class EvaluatedModels implements AutoCloseable {
  private final VirtualCluster cluster;

  /** Null if learners hold whole models. */
  private final ParameterVector whole;

  private final ParameterView part = new ParameterView();

  /**
   * @param parameters of a whole model
   */
  EvaluatedModels(VirtualCluster cluster, int parameters, boolean isStaged) {
    this.cluster = cluster;
    whole = isStaged ? ParameterVector.allocate(parameters) : null;
  }

  /** Returns the model of {@code learner}, valid until the next call. */
  ParameterVector of(Learner learner) {
    if (whole == null) {
      return learner.model();
    }
    int offset = 0;
    int member = StageProtocol.passesOf(learner).orElseThrow().place().firstOfCluster();
    while (offset < whole.length()) {
      ParameterVector stage = cluster.learner(member).parameters();
      whole.copyFrom(offset, part.wrap(stage, 0, stage.length()));
      offset += stage.length();
      member++;
    }
    return whole;
  }

  /** Like {@link #of}, but returns null unless the learner is present and has a sound model. */
  ParameterVector usable(int id) {
    Learner learner = cluster.learner(id);
    return learner != null && learner.state().isActive() ? of(learner) : null;
  }

  @Override
  public void close() {
    CloseHelper.close(whole);
  }
}

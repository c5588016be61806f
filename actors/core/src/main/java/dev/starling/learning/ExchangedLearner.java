package dev.starling.learning;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.algorithm.Averaging;
import dev.starling.learning.exchange.ExchangedModel;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import dev.starling.version.VersionVector;
import org.agrona.concurrent.NanoClock;

/**
 * A learner as the delegate of its machine. Used by the learner's thread.
 *
 * @param clock the time that the learner's inputs carry
 */
public record ExchangedLearner(Learner learner, NanoClock clock) implements ExchangedModel {
  @Override
  public ParameterVector parameters() {
    return learner.parts().theta();
  }

  @Override
  public TensorSpans tensors() {
    return learner.tensors();
  }

  @Override
  public ParameterVector anchor() {
    Averaging averaging = learner.parts().averaging();
    return averaging.tracksPeers() ? averaging.model(parameters()) : null;
  }

  @Override
  public VersionVector versions() {
    return learner.parts().versions();
  }

  @Override
  public DivergenceGuard guard() {
    return learner.parts().guard();
  }

  @Override
  public LearnerCounters counters() {
    return learner.parts().counters();
  }

  @Override
  public boolean canExchange() {
    return learner.state().isActive() && !learner.parts().silence().isActive(clock.nanoTime());
  }

  @Override
  public boolean needsModel() {
    LearnerState state = learner.state();
    return state == LearnerState.AWAITING_MODEL
        || state == LearnerState.QUARANTINED
        || (state.isActive() && learner.parts().silence().isActive(clock.nanoTime()));
  }

  @Override
  public AdamOptimizer sharedAdam() {
    return learner.parts().sharedAdam();
  }
}

package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.StateFields;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * Classic gossip learning, as in the field's simulators: a learner sends its model to one neighbour
 * after each update, buffers the newest model received, and merges it before the next update.
 *
 * <pre>  x_i ← (t_i·x_i + t_j·x_j) / (t_i + t_j)      t_i ← max(t_i, t_j)</pre>
 *
 * <p>t is the model's age: the number of updates on the longest path of its history. Source:
 * DASKLearn, simulation/gossip; makgyver/gossipy. Memory: one model.
 */
public final class GossipLearning extends AsyncAlgorithm {
  private final PeerVectors pending = peerVectors();
  private double age;

  public GossipLearning(AlgorithmSetup setup) {
    super(setup);
  }

  @Override
  protected int[] targets(long update) {
    return drawn(update, Math.min(1, topology().degree(self())));
  }

  @Override
  public void write(int target, ParameterVector theta, Contents message) {
    super.write(target, theta, message);
    message.setNumber(age);
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    pending.all().forEach(older -> dropped(older.learner));
    pending.clear();
    pending.of(source).set(message);
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    age += hasStepped() ? 1 : 0;
    for (PeerVectors.Kept other : pending.all()) {
      if (other.number > 0) {
        double weight = other.number / (age + other.number);
        Kernels.scale((float) (1 - weight), theta);
        Kernels.axpy((float) weight, other.vector, theta);
        age = Math.max(age, other.number);
      }
      mixed(other.learner);
    }
    pending.clear();
  }

  @Override
  public boolean keepsForLater() {
    return true;
  }

  @Override
  protected void checkpoint(StateFields state) {
    age = state.field(age);
  }
}

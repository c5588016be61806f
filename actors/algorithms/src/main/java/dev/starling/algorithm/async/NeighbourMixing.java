package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.robust.RobustRule;
import dev.starling.algorithm.robust.RobustRules;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.topology.MixingRow;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Base class of algorithms that buffer each neighbour's newest model, and mix them later with the
 * graph's weights w_ij. The weight of a missing neighbour goes to the local model.
 */
abstract class NeighbourMixing extends AsyncAlgorithm {
  final PeerVectors newest = peerVectors();
  private final MixingRow row;
  private final Optional<RobustRule> rule;

  NeighbourMixing(AlgorithmSetup setup) {
    super(setup);
    row = setup.topology().rounds().row(setup.self(), 0);
    rule = RobustRules.parse(setup.settings().mixing());
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    newest.of(source).set(message);
  }

  @Override
  public void forget(int learner) {
    newest.forget(learner);
    dropped(learner);
  }

  @Override
  public void onReturned() {
    newest.clear();
  }

  @Override
  public final boolean keepsForLater() {
    return true;
  }

  /** Sets θ ← w_ii·θ + Σ_j w_ij·x̂_j, or applies the robust aggregation rule if there is one. */
  final void mixInto(ParameterVector theta) {
    int[] present = IntStream.range(0, row.degree()).filter(this::isPresent).toArray();
    double[] weights = Arrays.stream(present).mapToDouble(row::weight).toArray();
    List<ParameterVector> models = Arrays.stream(present).mapToObj(this::model).toList();
    BitSet used = new BitSet();
    if (rule.isPresent()) {
      used = rule.get().mix(theta, models, weights);
    } else {
      mix(theta, models, weights);
      used.set(0, present.length);
    }
    used.stream().forEach(at -> mixed(row.neighbour(present[at])));
  }

  private static void mix(ParameterVector theta, List<ParameterVector> models, double[] weights) {
    double others = 0;
    for (double weight : weights) {
      others += weight;
    }
    Kernels.scale((float) (1 - others), theta);
    for (int index = 0; index < weights.length; index++) {
      Kernels.axpy((float) weights[index], models.get(index), theta);
    }
  }

  private boolean isPresent(int index) {
    return newest.has(row.neighbour(index));
  }

  private ParameterVector model(int index) {
    return newest.of(row.neighbour(index)).vector;
  }
}

package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.robust.RobustRule;
import dev.starling.algorithm.robust.RobustRules;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.topology.MixingRow;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Buffer of each neighbour's newest model, with the graph's weights w_ij. The weight of a missing
 * neighbour goes to the local model. Used by one thread.
 */
final class NeighbourModels implements SavedPart {
  private final MixingRow row;
  private final PeerVectors newest;
  private final Optional<RobustRule> rule;

  NeighbourModels(AlgorithmSetup setup) {
    row = setup.topology().rounds().row(setup.self(), 0);
    newest = new PeerVectors(setup.parameters());
    rule = RobustRules.parse(setup.settings().mixing());
  }

  void set(int neighbour, Contents message) {
    newest.of(neighbour).set(message);
  }

  boolean has(int neighbour) {
    return newest.has(neighbour);
  }

  ParameterVector of(int neighbour) {
    return newest.of(neighbour).vector;
  }

  /**
   * Sets θ ← w_ii·θ + Σ_j w_ij·x̂_j, or applies the robust aggregation rule if there is one.
   *
   * @param mixed called for each neighbour whose model contributed to θ
   */
  void mixInto(ParameterVector theta, IntConsumer mixed) {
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
    used.stream().forEach(at -> mixed.accept(row.neighbour(present[at])));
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

  void forget(int neighbour) {
    newest.forget(neighbour);
  }

  void clear() {
    newest.clear();
  }

  @Override
  public void save(StateWriter out) {
    newest.save(out);
  }

  @Override
  public void restore(StateReader in) {
    newest.restore(in);
  }

  @Override
  public void close() {
    newest.close();
  }
}

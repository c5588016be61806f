package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * SPARTA: after each update all learners average one small, randomly chosen fragment of their
 * models.
 *
 * <pre>  x_i ← x_i − γ·g_i      x_i[c] ← (1/n)·Σ_j x_j[c]   for c in this round's fragment</pre>
 *
 * <p>A model has H = {@code algorithm.fragments} fragments, so each parameter is averaged every H
 * updates in expectation, as in {@link LocalSgd}, but traffic is spread evenly. Source:
 * exo-explore/gym, sparta.py. There, parameters are sampled individually; here a fragment is a
 * contiguous range chosen by the shared seed, so no indices are sent.
 */
public final class SparseAveraging extends RoundAlgorithm {
  public static final Setting FRAGMENTS =
      Setting.ofInt(
          "fragments",
          20,
          "[1, inf)",
          "Fragments into which the model is cut; one is averaged after each update.");

  private final List<List<RoundMixing>> parts = new ArrayList<>();

  public SparseAveraging(AlgorithmSetup setup) {
    super(setup, /* hasSchedule= */ true);
    int count = Math.min(setup.settings().getInt(FRAGMENTS), setup.parameters());
    for (int part = 0; part < count; part++) {
      int from = (int) ((long) part * setup.parameters() / count);
      int to = (int) ((part + 1L) * setup.parameters() / count);
      RoundMixing mean =
          RoundMixing.ofModels(
              RoundMixing.Among.EVERYBODY, (theta, mixed) -> take(theta, mixed, from, to));
      parts.add(List.of(mean.within(from, to)));
    }
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return parts.get(RandomStream.named(seed(), "part", round).nextInt(parts.size()));
  }

  private static void take(ParameterVector theta, ParameterVector mixed, int from, int to) {
    theta.copyFrom(from, new ParameterView().wrap(mixed, from, to - from));
  }
}

package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * SPARTA: after each update all learners take the mean of a small part of their models, which is
 * drawn anew each time.
 *
 * <pre>  x_i ← x_i − γ·g_i      x_i[c] ← (1/n)·Σ_j x_j[c]   for c in the part of this round</pre>
 *
 * <p>A model has H parts, {@code algorithm.fragments}, so that each parameter is mixed every H
 * updates on average, as with {@link LocalSgd}, but never all at once: traffic is even. Source:
 * exo-explore/gym, sparta.py. There each parameter is drawn by itself; here a part is a stretch of
 * the model, which all know by the seed, and so no places are sent.
 */
public final class SparseAveraging extends RoundAlgorithm {
  public static final Setting FRAGMENTS =
      Setting.ofInt(
              "fragments",
              20,
              "[1, inf)",
              "Fragments into which the model is cut; one is averaged after each update.")
          .withAlias("every");

  private final List<List<RoundMixing>> parts = new ArrayList<>();
  private final long seed;

  public SparseAveraging(RoundSetup setup) {
    super(setup);
    seed = setup.seed();
    int count = Math.min(setup.settings().getInt(FRAGMENTS), setup.parameters());
    for (int part = 0; part < count; part++) {
      int from = (int) ((long) part * setup.parameters() / count);
      int to = (int) ((part + 1L) * setup.parameters() / count);
      parts.add(
          List.of(
              new RoundMixing(
                  RoundMixing.Among.EVERYBODY,
                  (theta, offered) -> offered.copyFrom(theta),
                  (theta, offered, mixed) -> take(theta, mixed, from, to),
                  from,
                  to)));
    }
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return parts.get(RandomStream.named(seed, "part", round).nextInt(parts.size()));
  }

  private static void take(ParameterVector theta, ParameterVector mixed, int from, int to) {
    theta.copyFrom(from, new ParameterView().wrap(mixed, from, to - from));
  }
}

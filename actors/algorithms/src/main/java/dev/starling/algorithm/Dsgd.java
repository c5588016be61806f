package dev.starling.algorithm;

/**
 * Decentralised SGD in adapt-then-combine form: every learner takes a step, then mixes with its
 * neighbours.
 *
 * <pre>  x_i ← Σ_j w_ij·(x_j − γ·g_j)</pre>
 *
 * <p>The average model follows SGD on the mean gradient. With non-IID data learners converge to a
 * neighbourhood of the optimum, whose radius grows with γ and shrinks with the spectral gap. With
 * local momentum this is DmSGD. Source: Lian et al., "Can decentralized algorithms outperform
 * centralized algorithms?", which combines first: see {@link CombineThenAdapt}.
 */
public final class Dsgd extends RoundAlgorithm {

  public Dsgd(AlgorithmSetup setup) {
    super(setup);
  }
}

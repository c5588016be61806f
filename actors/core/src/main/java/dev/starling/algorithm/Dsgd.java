package dev.starling.algorithm;

/**
 * Decentralised SGD, adapt then combine: every learner steps, then mixes with its neighbours.
 *
 * <pre>  x_i ← Σ_j w_ij·(x_j − γ·g_j)</pre>
 *
 * <p>The mean of all models moves as SGD's would on the mean gradient. Where data differ, learners
 * settle beside the optimum, by a distance that grows with γ and shrinks with the spectral gap.
 * With momentum, which stays local, this is DmSGD. Source: Lian et al., "Can decentralized
 * algorithms outperform centralized algorithms?", which combines first: see {@link
 * CombineThenAdapt}.
 */
public final class Dsgd extends RoundAlgorithm {

  public Dsgd(RoundSetup setup) {
    super(setup);
  }
}

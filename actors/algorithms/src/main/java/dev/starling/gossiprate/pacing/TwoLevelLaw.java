package dev.starling.gossiprate.pacing;

import dev.starling.gossiprate.Placement;
import dev.starling.gossiprate.StalenessLaw;

/**
 * Predicts the staleness of push gossip among N machines of m learners each; the two-level
 * counterpart of {@link StalenessLaw}, and our own derivation. A learner pushes at the rate λ to a
 * learner on its own machine. A machine pushes at the rate Λ to another machine, where f learners
 * mix the model. All targets are uniform, and pushes take no time.
 *
 * <p>Traced backwards in time, the set of machines that a holder could have heard from grows like
 * the set of learners in flat gossip, so it would reach the origin's machine after H(N−1)/Λ. Within
 * a machine, a set of k learners grows by local pushes at the rate λ·k·(m−k)/(m−1), and by further
 * entries at about g·(m−k)/m. Here g = Λ·(f/m)·N/(2(N−1)), because half of the machines have been
 * reached on average. While that set is small, a remote push misses it with the probability q_k =
 * C(m−k, f)/C(m, f), which acts like a delay d of every remote push. Hence
 *
 * <pre>
 *  t_k      = 1/(λ·k·m/(m−1) + g)
 *  d        = Σ_{k=1}^{m−1} q_k·t_k·m/(m−k)
 *  T_remote = T(N, Λ, d) + Σ_{k=1}^{m−1} t_k,     T(N, Λ, 0) = H(N−1)/Λ
 *  T_local  = H(m−1)/λ
 *  E[S]     = r·((m−1)·T_local + (n−m)·T_remote)/(n−1),     n = N·m
 * </pre>
 *
 * <p>T is {@link StalenessLaw#mean(double, int, double, double)} at r = 1. The formula is exact for
 * N = 1 and for m = 1, where it equals r·H(n−1)/λ. Otherwise it ignores paths that leave a machine
 * and return, so it needs local pushes to be the more frequent ones. It overestimates the staleness
 * if there are many machines and each mixes a push into only a few learners.
 *
 * @param machines N
 * @param size m
 * @param fanOut f, from 1 to m
 */
public record TwoLevelLaw(int machines, int size, int fanOut) {
  private static final int BISECTIONS = 40;
  private static final double MAX_MACHINE_RATE = 1e6;

  /** Returns the law for machines of the placement's mean size. */
  public static TwoLevelLaw of(Placement placement) {
    int size = Math.round((float) placement.placed() / placement.machines());
    return new TwoLevelLaw(placement.machines(), size, placement.fanOut());
  }

  /**
   * Returns E[S] in updates.
   *
   * @param localRate λ, per learner and update
   * @param machineRate Λ, per machine and update
   */
  public double mean(double localRate, double machineRate) {
    double local = size == 1 ? 0 : StalenessLaw.harmonic(size - 1) / localRate;
    if (machines == 1) {
      return local;
    }
    double entries = machineRate * fanOut / size * machines / (2 * (machines - 1));
    double toOrigin = 0;
    double delay = 0;
    double missed = 1;
    for (int reached = 1; reached < size; reached++) {
      double time = 1 / (localRate * reached * size / (size - 1) + entries);
      missed *= Math.max(0, 1 - fanOut / (size - reached + 1.0));
      toOrigin += time;
      delay += missed * time * size / (size - reached);
    }
    double remote = StalenessLaw.mean(1, machines, machineRate, delay) + toOrigin;
    double others = (double) machines * size - 1;
    return ((size - 1) * local + (others - (size - 1)) * remote) / others;
  }

  /** Returns the Λ at which {@link #mean} equals {@code staleness}, for two machines or more. */
  public double requiredMachineRate(double localRate, double staleness) {
    double low = 1 / MAX_MACHINE_RATE;
    double high = MAX_MACHINE_RATE;
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = Math.sqrt(low * high);
      if (mean(localRate, middle) > staleness) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return high;
  }
}

package dev.starling.gossiprate;

/**
 * Predicts the staleness of push gossip among N machines of m learners each; the two-level
 * counterpart of {@link StalenessLaw}, and our own derivation. A learner pushes at the rate λ to a
 * learner on its own machine. A machine pushes at the rate Λ to another machine, where all m
 * learners mix the model. All targets are uniform, and pushes take no time.
 *
 * <p>Traced backwards in time, the set of machines that a holder could have heard from grows like
 * the set of learners in flat gossip, so it reaches the origin's machine after H(N−1)/Λ on average.
 * It enters that machine at a uniformly drawn learner. From k learners there it grows by local
 * pushes at the rate λ·k·(m−k)/(m−1), and by further entries at about g·(m−k)/m. Here g =
 * Λ·N/(2(N−1)), because half of the machines have been reached by then on average. Hence
 *
 * <pre>
 *  T_local  = H(m−1)/λ
 *  T_remote = H(N−1)/Λ + Σ_{k=1}^{m−1} 1/(λ·k·m/(m−1) + g)
 *  E[S]     = r·((m−1)·T_local + (n−m)·T_remote)/(n−1),     n = N·m
 * </pre>
 *
 * <p>The formula is exact for N = 1 and for m = 1, where it equals r·H(n−1)/λ. Otherwise it is
 * slightly too high, because it ignores paths that leave a machine and return. All methods are
 * pure.
 */
public final class TwoLevelLaw {
  private static final int BISECTIONS = 40;
  private static final double MAX_MACHINE_RATE = 1e6;

  private TwoLevelLaw() {}

  /**
   * Returns E[S] in updates.
   *
   * @param localRate λ, per learner and update
   * @param machineRate Λ, per machine and update
   */
  public static double mean(int machines, int perMachine, double localRate, double machineRate) {
    double others = (double) machines * perMachine - 1;
    double local = perMachine == 1 ? 0 : StalenessLaw.harmonic(perMachine - 1) / localRate;
    if (machines == 1) {
      return local;
    }
    double entries = machineRate * machines / (2 * (machines - 1));
    double remote = StalenessLaw.harmonic(machines - 1) / machineRate;
    for (int reached = 1; reached < perMachine; reached++) {
      remote += 1 / (localRate * reached * perMachine / (perMachine - 1) + entries);
    }
    return ((perMachine - 1) * local + (others - (perMachine - 1)) * remote) / others;
  }

  /** Returns the Λ at which {@link #mean} equals {@code staleness}, for two machines or more. */
  public static double requiredMachineRate(
      int machines, int perMachine, double localRate, double staleness) {
    double low = 1 / MAX_MACHINE_RATE;
    double high = MAX_MACHINE_RATE;
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = Math.sqrt(low * high);
      if (mean(machines, perMachine, localRate, middle) > staleness) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return high;
  }
}

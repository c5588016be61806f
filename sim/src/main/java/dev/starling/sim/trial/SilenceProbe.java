package dev.starling.sim.trial;

import dev.starling.sim.VirtualCluster;

/**
 * Time average of the longest time since any learner last mixed a complete push. With pushes at
 * rate λ each learner's time is exponential, so the expected maximum of n is H(n)/λ. Not
 * thread-safe.
 */
final class SilenceProbe {
  private static final double NANOS = 1e9;

  private double sum;
  private long looks;

  void look(VirtualCluster cluster) {
    long longest = 0;
    for (int id = cluster.live().nextSetBit(0); id >= 0; id = cluster.live().nextSetBit(id + 1)) {
      longest = Math.max(longest, cluster.nowNs() - cluster.lastMixedNs(id));
    }
    sum += longest / NANOS;
    looks++;
  }

  double meanSeconds() {
    return looks == 0 ? Double.NaN : sum / looks;
  }
}

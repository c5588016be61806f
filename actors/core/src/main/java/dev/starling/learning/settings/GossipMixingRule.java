package dev.starling.learning.settings;

import dev.starling.check.Check;
import dev.starling.version.ReceivedVersions;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;

/**
 * Chooses the weight w with which a received model is mixed in: θ ← (1−w)·θ + w·θ_p. The versions
 * of a push arrive before its parameters, so a rule sees both version vectors when it decides.
 * Implementations are pure and thread-safe.
 */
public sealed interface GossipMixingRule {

  /**
   * Returns the mixing weight w of a push, in [0, 1].
   *
   * @param own version vector of the receiving model
   * @param sourceVersion the sender's own version
   * @param received version vector of the received model
   */
  double weight(VersionVector own, long sourceVersion, ReceivedVersions received);

  /** Returns uniform mixing with w = ½. */
  static GossipMixingRule half() {
    return new Uniform(0.5);
  }

  /**
   * Gives every push the same weight. The default is w = ½, as in Mitra and Ulukus.
   *
   * @param weight w in (0, 1]
   */
  record Uniform(double weight) implements GossipMixingRule {
    public Uniform {
      Check.fraction("mixing weight", weight);
    }

    @Override
    public double weight(VersionVector own, long sourceVersion, ReceivedVersions received) {
      return weight;
    }
  }

  /**
   * Weights models by age: w = a_p/(a + a_p), where a and a_p count the updates that the receiver
   * and the sender have made (Hegedűs, Danner and Jelasity, "Decentralized learning works", JPDC
   * 2021). A model with three times the updates of the other counts three times as much. w = ½ if
   * neither has made an update.
   */
  record AgeWeighted() implements GossipMixingRule {
    @Override
    public double weight(VersionVector own, long sourceVersion, ReceivedVersions received) {
      double ownAge = Version.count(own.own());
      double sourceAge = Version.count(sourceVersion);
      return ownAge + sourceAge == 0 ? 0.5 : sourceAge / (ownAge + sourceAge);
    }
  }

  /**
   * Weights a push by how much of it is new: w = ½·(1 + gain)/(1 + gain + loss). Summed over the
   * tracked origins, gain = Σ(N_p − N)⁺ counts the updates that the push brings, and loss = Σ(N −
   * N_p)⁺ those that it lacks. A push that lacks nothing is averaged; one that brings nothing and
   * lacks 9 updates has w = 0.05. This rule is Starling's own and has no convergence proof.
   */
  record StalenessWeighted() implements GossipMixingRule {
    @Override
    public double weight(VersionVector own, long sourceVersion, ReceivedVersions received) {
      double gain = received.gainFor(own);
      double loss = received.lossFor(own);
      return 0.5 * (1 + gain) / (1 + gain + loss);
    }
  }
}

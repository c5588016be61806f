package dev.starling.run;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.model.TorchSpec;
import java.util.List;
import java.util.Optional;

/** Decides whether Java can run ahead of a run's device. Stateless. */
public final class DeviceUse {
  /** These take only sums of their vectors, and need no number from them at once. */
  private static final List<String> QUEUED =
      List.of(
          AlgorithmSettings.ANCHORED_GOSSIP,
          AlgorithmSettings.PRIMAL_GOSSIP,
          "gossip",
          "dsgd",
          "gradient-tracking",
          "qg-dmsgd");

  private DeviceUse() {}

  /** Returns the bounds that the device is to check; empty if Java must check each step. */
  static Optional<DivergenceSettings> guard(RunDescription run) {
    return obstacle(run).isEmpty() ? Optional.of(run.divergence()) : Optional.empty();
  }

  /** Returns a line for the user if the run has a device, but must wait for it at every step. */
  public static Optional<String> note(RunAssembly assembly) {
    if (!(assembly.model() instanceof TorchSpec module && module.usesDevice())) {
      return Optional.empty();
    }
    return obstacle(assembly.description())
        .map(
            ("%s makes each step wait for the device, and may copy whole models from it; "
                    + String.join(", ", QUEUED)
                    + " do neither with their default options")
                ::formatted);
  }

  private static Optional<String> obstacle(RunDescription run) {
    AlgorithmSettings algorithm = run.gossip().algorithm();
    if (!QUEUED.contains(algorithm.name())) {
      return Optional.of("the algorithm " + algorithm.name());
    } else if (run.steps().optimizer().rule().isTorch()) {
      return Optional.of("the model's own optimizer");
    } else if (!algorithm.compression().equals(AlgorithmSettings.UNCOMPRESSED)) {
      return Optional.of("algorithm.compression");
    } else if (!algorithm.mixing().equals(AlgorithmSettings.MEAN)) {
      return Optional.of("algorithm.mixing");
    }
    return run.faults().attacks().highest() >= 0 ? Optional.of("faults.attack") : Optional.empty();
  }
}

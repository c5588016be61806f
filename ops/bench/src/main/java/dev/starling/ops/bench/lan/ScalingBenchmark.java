package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.comparison.Amount;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.sim.trial.SpeedUp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Measures the {@link SpeedUp} of two cores, JVMs and machines, and of PyTorch on the same cores.
 * All contenders form one case, so that they share the runs of the one learner.
 */
public final class ScalingBenchmark extends Benchmark {
  private static final Pace PACE = new Pace(1, 0, 12, false);

  public ScalingBenchmark() {
    super(
        "scaling",
        "speed-up of two cores, JVMs and machines over one learner, beside PyTorch (only if named; takes minutes)",
        PACE);
  }

  @Override
  public void requireEnvironment() {
    require(Cores.allowed());
  }

  static void require(Cores cores) {
    try {
      if (cores.ids().size() < ScalingWorkload.CORES) {
        throw new IOException("this process may use only one core");
      }
      new ProcessBuilder("taskset", "--version").start().onExit().join();
    } catch (IOException fault) {
      throw new UncheckedIOException(
          "bench scaling needs two cores and taskset (util-linux): " + fault.getMessage(), fault);
    }
  }

  @Override
  public String describe(Pace pace) {
    return "median (min to max), one seed per round, rounds: %d; how many times longer one learner on one core needs for the test loss of a run of %s s"
        .formatted(pace.rounds(), Amount.text(pace.seconds()));
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    return List.of(
        new Comparison(
            "two cores, IID",
            "speed-up",
            () -> contenders(pace),
            "the CPU time of gossip and JIT compilation, the largest stable learning rate, and the diminishing return of averaging"));
  }

  private static List<Contender> contenders(Pace pace) {
    ScalingWorkload workload = pace.small() ? ScalingWorkload.SMALL : ScalingWorkload.FULL;
    Cores cores = Cores.allowed();
    StarlingScalingRuns runs = new StarlingScalingRuns(workload, cores);
    IntFunction<SpeedUp> baselines =
        baselines(new TunedTrainer("one learner", Tuning.START, runs::onOneCore), pace.seconds());
    List<TunedTrainer> all = new ArrayList<>();
    all.add(new TunedTrainer(Contender.STARLING, Tuning.START, runs::onCores));
    all.add(new TunedTrainer("starling, two JVMs", Tuning.START, runs::onJvms));
    if (hasNamespaces()) {
      all.add(new TunedTrainer("starling, two machines", Tuning.START, runs::onMachines));
    }
    if (TorchLanTrainer.isInstalled()) {
      TorchScalingTrainer one = new TorchScalingTrainer(workload, cores, 1);
      TorchScalingTrainer two = new TorchScalingTrainer(workload, cores, ScalingWorkload.CORES);
      all.add(new TunedTrainer("one PyTorch process", Tuning.START, one));
      all.add(new TunedTrainer("post-local SGD", Tuning.START_WITH_PERIOD, two));
    }
    return all.stream()
        .<Contender>map(each -> new ScalingContender(each.name(), each, baselines))
        .toList();
  }

  /** Returns each seed's baseline for runs of {@code seconds}, which is created once. */
  static IntFunction<SpeedUp> baselines(ScalingContender.Trainer learner, double seconds) {
    Map<Integer, SpeedUp> bySeed = new HashMap<>();
    return seed ->
        bySeed.computeIfAbsent(seed, key -> new SpeedUp(seconds, time -> learner.loss(key, time)));
  }

  /** Returns whether the network can be built; prints a notice if not. */
  private static boolean hasNamespaces() {
    try {
      new ShapedLan(1, StarlingScalingRuns.MEGABITS_PER_SECOND).close();
      return true;
    } catch (UncheckedIOException refused) {
      System.err.println(
          "SKIPPED: two machines, because network namespaces need root, iproute2 and util-linux: "
              + refused.getCause().getMessage());
      return false;
    }
  }
}

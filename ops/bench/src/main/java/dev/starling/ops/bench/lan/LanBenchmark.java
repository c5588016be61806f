package dev.starling.ops.bench.lan;

import static dev.starling.ops.bench.lan.LanWorkload.NODES;

import dev.starling.ops.bench.comparison.Amount;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.lan.LanContender.Figure;
import dev.starling.ops.bench.lan.TorchLanTrainer.Method;
import dev.starling.run.RunAssembly;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the time and the bytes to a target accuracy on three machines with rate-limited links,
 * beside PyTorch's data-parallel methods and one learner that has one core and all the data.
 *
 * <p>All use plain SGD at a constant learning rate. PyTorch's rates were chosen by doubling, from
 * 0.05 or 0.1 up to 0.4 (0.2 for post-local SGD with label skew), by the steps to the target in a
 * single-process emulation with three seeds; fp16 takes the rate of DDP. Periods from 8 to 128 were
 * tried. Starling takes the same rate, without tuning.
 */
public final class LanBenchmark extends Benchmark {
  private static final Pace PACE = new Pace(3, 0, 120, false);
  private static final int UNLIMITED = 0;
  private static final int FAST_ETHERNET_MEGABITS = 100;
  private static final List<Integer> MEGABITS =
      List.of(UNLIMITED, 1000, FAST_ETHERNET_MEGABITS, 20);
  private static final LanWorkload IID = new LanWorkload("fashion-mnist", false, 0.85);
  private static final LanWorkload SKEWED = new LanWorkload("fashion-mnist", true, 0.80);

  /** The best for every one of PyTorch's methods, with both partitionings. */
  private static final double LEARNING_RATE = 0.2;

  private static final Method DDP = new Method("DDP", "ddp", 0, LEARNING_RATE);

  public LanBenchmark() {
    super(
        "lan",
        "time and bytes to a target accuracy over shaped links, beside PyTorch (only if named; needs root)",
        PACE);
  }

  @Override
  public void requireEnvironment() {
    new ShapedLan(1, FAST_ETHERNET_MEGABITS).close();
  }

  @Override
  public String describe(Pace pace) {
    return "median (min to max), one seed per round, rounds: %d; a run stops after %s s, and then counts with that time"
        .formatted(pace.rounds(), Amount.text(pace.seconds()));
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    if (pace.small()) {
      return List.of(
          times(new LanWorkload("fashion-mini", false, 0.3), FAST_ETHERNET_MEGABITS, pace));
    }
    List<Comparison> all = new ArrayList<>();
    for (int megabits : MEGABITS) {
      all.add(times(IID, megabits, pace));
      all.add(times(SKEWED, megabits, pace));
    }
    // Compression gains nothing on unlimited links.
    List<Method> uncompressed = List.of(DDP, postLocal(IID));
    all.add(
        new Comparison(
            "straggler at a quarter of the speed, unlimited links, IID",
            "slowdown",
            () -> contenders(IID, UNLIMITED, uncompressed, Figure.SLOWDOWN, pace),
            "the straggler's fewer steps on its partition"));
    return List.copyOf(all);
  }

  private static Comparison times(LanWorkload workload, int megabits, Pace pace) {
    List<Method> methods = methods(workload);
    return new Comparison(
        "%s, %s, to %d %%"
            .formatted(
                megabits == UNLIMITED ? "no rate limit" : megabits + " Mbit/s",
                workload.isSkewed() ? "label skew" : "IID",
                Math.round(100 * workload.accuracy())),
        "seconds",
        () -> contenders(workload, megabits, methods, Figure.SECONDS, pace),
        "the CPU time of the steps; on a slow link, the further steps that stale models need");
  }

  /** Returns PyTorch's methods with their tuned hyperparameters, plain DDP first. */
  private static List<Method> methods(LanWorkload workload) {
    return List.of(
        DDP,
        new Method("DDP fp16", "fp16", 0, LEARNING_RATE),
        new Method("DDP PowerSGD", "powersgd", 1, LEARNING_RATE),
        postLocal(workload));
  }

  private static Method postLocal(LanWorkload workload) {
    return new Method(
        "post-local SGD", "post-local", workload.isSkewed() ? 32 : 128, LEARNING_RATE);
  }

  private static List<Contender> contenders(
      LanWorkload workload, int megabits, List<Method> methods, Figure figure, Pace pace) {
    LanData data = new LanData(seed -> workload.keys(seed, NODES), NODES, RunAssembly::curvePart);
    List<Contender> all = new ArrayList<>();
    all.add(
        new LanContender(
            Contender.STARLING,
            () -> new StarlingLanTrainer(workload, NODES, megabits, LEARNING_RATE),
            figure,
            pace.rounds(),
            data));
    if (TorchLanTrainer.isInstalled()) {
      for (Method method : methods) {
        all.add(
            new LanContender(
                method.label(),
                () -> new TorchLanTrainer(workload, megabits, method, data),
                figure,
                pace.rounds(),
                data));
      }
    }
    if (figure == Figure.SECONDS) {
      all.add(
          new LanContender(
              "one learner",
              () -> new StarlingLanTrainer(workload, 1, megabits, LEARNING_RATE),
              figure,
              pace.rounds(),
              data));
    }
    return all;
  }
}

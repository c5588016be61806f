package dev.starling.ops.nodes;

import dev.starling.cluster.seal.CipherWarmUp;
import dev.starling.config.RunConfig;
import dev.starling.platform.Platform;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.VirtualOutcome;
import dev.starling.sim.VirtualRun;
import dev.starling.sim.VirtualRunListener;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Simulates a short run when a node starts, so that the JIT compiler has compiled the loops over a
 * model, and the cipher. Otherwise the compiler shares the cores with the first seconds of the
 * node's first run.
 */
public final class JitWarmUp {
  private static final Logger LOG = LoggerFactory.getLogger(JitWarmUp.class);

  /** Two machines, so that models are also quantized, sent and mixed. */
  private static final List<String> RUN =
      List.of(
          "data.source=digits",
          "data.split=iid",
          "run.model=mlp:128,128",
          "run.learners=2",
          "run.updates=1000",
          "run.seed=1",
          "algorithm.name=primal-gossip",
          "steps.optimizer=adam",
          "steps.weight-decay=0.01",
          "machines.count=2",
          "machines.cores=1",
          "machines.bandwidth=[1e7]");

  private JitWarmUp() {}

  /**
   * Starts the simulation, and returns its thread. The thread ends at once if the JVM runs without
   * its optimizing compiler.
   */
  public static Thread start() {
    Thread thread = new Thread(JitWarmUp::run, "jit-warm-up");
    thread.start();
    return thread;
  }

  private static void run() {
    if (Platform.hasOptimizingCompiler()) {
      CipherWarmUp.start();
      try {
        simulate();
      } catch (RuntimeException | LinkageError fault) {
        LOG.warn("the node starts without its warm-up: {}", fault.toString());
      }
    }
  }

  static VirtualOutcome simulate() {
    RunConfig config = RunConfig.load(Optional.empty(), RUN);
    RunDescription run = config.describe("warm-up");
    return VirtualRun.run(
        RunAssembly.open(run),
        VirtualOptionsReader.read(config.virtual(), run),
        VirtualRunListener.NONE);
  }
}

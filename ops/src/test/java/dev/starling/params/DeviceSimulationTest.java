package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.starling.config.RunConfig;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.ScoredModels;
import dev.starling.model.Evaluation;
import dev.starling.model.Models;
import dev.starling.model.TorchModel;
import dev.starling.python.PythonWorker;
import dev.starling.random.RandomStream;
import dev.starling.run.DeviceUse;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualCluster;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.VirtualOutcome;
import dev.starling.sim.VirtualRun;
import dev.starling.sim.VirtualRunListener;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares simulations whose vectors are in a real worker, on its CPU, with ordinary ones. */
@Tag("system")
@Tag("concurrent")
class DeviceSimulationTest {
  private static final long SEED = Long.getLong("starling.fuzz.seed", 1);
  private static final String MODELS =
      "python:" + Path.of("python/tests/device_models.py").toAbsolutePath() + ":";
  private static final String RULES =
      "algorithm.name=python:" + Path.of("python/tests/device_rules.py").toAbsolutePath() + ":";
  private static final String ON_DEVICE = "?device=cpu:0";
  private static final int LEARNERS = 16;
  private static final int UPDATES = 20;

  @BeforeAll
  static void choosePython() {
    String python = System.getenv().getOrDefault("STARLING_TEST_PYTHON", "");
    assumeTrue(!python.isEmpty(), "STARLING_TEST_PYTHON is not set");
    System.setProperty(PythonWorker.PROPERTY, python);
    System.out.println("seed " + SEED);
  }

  @AfterAll
  static void forgetPython() {
    System.clearProperty(PythonWorker.PROPERTY);
  }

  @ParameterizedTest
  @CsvSource({
    "anchored-gossip, normalized, steps.optimizer=sgd",
    "primal-gossip, normalized, steps.optimizer=sgd",
    "primal-gossip, normalized, steps.optimizer=sgd algorithm.max-gain=0",
    "gossip, normalized, steps.optimizer=sgd",
    "dsgd, normalized, steps.optimizer=sgd",
    "gradient-tracking, normalized, steps.optimizer=sgd",
    "qg-dmsgd, normalized, steps.optimizer=sgd",
    "anchored-gossip, plain, steps.optimizer=adam",
    "primal-gossip, plain, steps.optimizer=adam algorithm.max-gain=0",
    "gossip, plain, steps.optimizer=adam",
    "dsgd, plain, steps.optimizer=adam",
    "exchange, plain, steps.optimizer=adam",
    "anchored-gossip, Skipping, steps.optimizer=adam steps.weight-decay=0.1",
    "dsgd, Skipping, steps.optimizer=momentum steps.weight-decay=0.01",
    "anchored-gossip, normalized, network.latency=fixed:0.005 network.loss=0.1",
    "dsgd, normalized, network.bandwidth=1e6 network.frame=500",
  })
  void shouldBeTheSameRunWithoutFetchingAParameter(String algorithm, String model, String keys) {
    String run = "algorithm.name=" + algorithm + " " + keys;

    Simulation queued = new Simulation(model + ON_DEVICE, run);

    queued.requireSameAs(new Simulation(model, run));
    assertThat(queued.note).isEmpty();
    assertThat(queued.traffic.readBytes()).isZero();
    // A loss per step; two norms at each fourth under anchored gossip; and the last evaluation.
    long steps = queued.outcome.counters().get(LearnerCounter.STEPS);
    long norms = algorithm.equals("anchored-gossip") ? steps / 2 : 0;
    assertThat(queued.trainingWaits).isPositive().isLessThanOrEqualTo(steps + norms);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "algorithm.name=ad-psgd",
        "algorithm.name=gossip-aga",
        "algorithm.name=dsgd algorithm.mixing=median",
        "algorithm.name=choco-sgd algorithm.compression=top-k:0.5"
      })
  void shouldBeTheSameRunAndSaySoIfItMustWait(String keys) {
    Simulation waiting = new Simulation("normalized" + ON_DEVICE, keys);

    waiting.requireSameAs(new Simulation("normalized", keys));
    assertThat(waiting.note).get().asString().contains("makes each step wait for the device");
  }

  @Test
  void shouldGiveAPythonAlgorithmTensorsWithoutFetchingAParameter() {
    Simulation onArrays = new Simulation("plain", RULES + "OnArrays");

    Simulation onDevice = new Simulation("plain" + ON_DEVICE, RULES + "OnTensors");

    onDevice.requireSameAs(onArrays);
    assertThat(onDevice.traffic.readBytes()).isZero();
    new Simulation("plain", RULES + "OnTensors").requireSameAs(onArrays);
    new Simulation("plain" + ON_DEVICE, RULES + "OnArrays").requireSameAs(onArrays);
  }

  @Test
  void shouldRepeatBitForBit() {
    String keys = "algorithm.name=anchored-gossip";

    assertThat(new Simulation("plain" + ON_DEVICE, keys).outcome.parameterHash())
        .isEqualTo(new Simulation("plain" + ON_DEVICE, keys).outcome.parameterHash());
  }

  @ParameterizedTest
  @CsvSource({
    "anchored-gossip, Spoiled",
    "primal-gossip, Spoiled",
    "gradient-tracking, Spoiled",
    "gossip, Exploding",
    "dsgd, Exploding"
  })
  void shouldLetADivergedLearnerRecoverWithoutHarmToTheOthers(String algorithm, String model) {
    String keys =
        "run.learners=4 run.updates=150 data.split=iid steps.size=0.1 algorithm.name=" + algorithm;

    Simulation run = new Simulation(model + ON_DEVICE, keys);

    assertThat(run.quarantines.values()).filteredOn(count -> count > 0).hasSize(1);
    assertThat(run.outcome.learners())
        .allSatisfy(learner -> {
          assertThat(learner.state()).isEqualTo(LearnerState.FINISHED);
          assertThat(learner.test().accuracy()).isGreaterThan(0.8);
        });
    assertThat(run.traffic.readBytes()).isZero();
  }

  @Test
  void shouldRefuseToTrainOnAMissingDeviceButEvaluateWithoutIt() {
    assertThatThrownBy(() -> new Simulation("plain?device=cuda:99", "algorithm.name=gossip"))
        .hasMessageContaining("device=cuda:99 is missing");
    try (var model = Models.parse(MODELS + "plain?device=cuda:99").create(64, 10, 1)) {
      assertThat(model.parameters()).isEqualTo(65 * 16 + 17 * 10);
    }
  }

  @Test
  void shouldTrainUnderAutocast() {
    String keys = "run.learners=2 run.updates=100 steps.size=0.3 algorithm.name=gossip";

    Simulation rounded = new Simulation("plain" + ON_DEVICE + "&autocast=bfloat16", keys);
    Simulation exact = new Simulation("plain" + ON_DEVICE, keys);

    assertThat(rounded.models.get(0)).containsExactly(exact.models.get(0), within(0.05f));
    assertThat(rounded.outcome.parameterHash()).isNotEqualTo(exact.outcome.parameterHash());
  }

  /** The vectors span several blocks of their coherence, and the first few stay in the JVM. */
  @Test
  void shouldKeepVectorsCoherentUnderAnyMixOfKernelsAndDirectAccess() {
    int length = 200_000;
    RandomStream random = RandomStream.restored(SEED);
    try (TorchModel model =
        (TorchModel) Models.parse(MODELS + "plain" + ON_DEVICE).create(64, 10, 1)) {
      List<ParameterVector> tried =
          Stream.generate(() -> ParameterVector.allocate(length)).limit(6).toList();
      List<ParameterVector> plain =
          Stream.generate(() -> ParameterVector.allocate(length)).limit(6).toList();
      tried.stream().skip(2).forEach(model.device().orElseThrow()::adopt);
      for (int turn = 0; turn < 2000; turn++) {
        int x = random.nextInt(6);
        int y = (x + 1 + random.nextInt(5)) % 6;
        int count = 1 + random.nextInt(length);
        int at = random.nextInt(length - count + 1);
        float a = (float) random.nextDouble();
        ParameterView view = new ParameterView();
        List<Consumer<List<ParameterVector>>> changes =
            List.of(
                all -> all.get(y).set(at, a),
                all -> all.get(y).slice(at, count).fill(a),
                all -> Kernels.scale(a, all.get(y), at, count),
                all -> Kernels.copy(all.get(x), 0, all.get(y), at, count),
                all -> Kernels.mix(all.get(y), at, view.wrap(all.get(x), at, count), a),
                all -> Kernels.axpby(a, all.get(x), 1 - a, all.get(y)),
                all -> Kernels.multiple(a, all.get(x), all.get(y), at, count),
                all -> all.getFirst().address());
        Consumer<List<ParameterVector>> change = changes.get(random.nextInt(changes.size()));
        change.accept(tried);
        change.accept(plain);
        assertThat(tried.get(x).get(at)).isCloseTo(plain.get(x).get(at), within(1e-5f));
      }
      assertThat(tried).extracting(ParameterVector::isOnDevice).startsWith(false).endsWith(true);
      for (int i = 0; i < 6; i++) {
        assertThat(tried.get(i).toArray()).containsExactly(plain.get(i).toArray(), within(1e-5f));
      }
      Stream.concat(tried.stream(), plain.stream()).forEach(ParameterVector::close);
    }
  }

  private static final class Simulation implements VirtualRunListener {
    private final Map<Integer, float[]> models = new TreeMap<>();
    private final Map<Integer, Long> quarantines = new TreeMap<>();
    private final Optional<String> note;
    private final VirtualOutcome outcome;
    private Device device;
    private long firstWaits;
    private long trainingWaits;

    /** After the last evaluation, and so before the models are saved. */
    private Device.Traffic traffic;

    Simulation(String model, String keys) {
      String common =
          "run.model=%s data.source=digits run.learners=%d run.updates=%d run.seed=%d measuring.evaluation=1h "
              .formatted(MODELS + model, LEARNERS, UPDATES, SEED);
      RunConfig config = RunConfig.load(Optional.empty(), List.of((common + keys).split(" ")));
      RunDescription run = config.describe("test");
      RunAssembly assembly = RunAssembly.open(run);
      note = DeviceUse.note(assembly);
      outcome = VirtualRun.run(assembly, VirtualOptionsReader.read(config.virtual(), run), this);
    }

    @Override
    public void onPlaced(VirtualCluster cluster) {
      device = cluster.learner(0).parameters().device();
      firstWaits = waits();
    }

    @Override
    public void onStepped(IntFunction<ParameterVector> any) {
      trainingWaits = waits() - firstWaits;
    }

    private long waits() {
      return device == null ? 0 : device.traffic().waits();
    }

    @Override
    public void onScored(VirtualCluster cluster, ScoredModels scored, Evaluation ofMean) {
      traffic = device == null ? null : device.traffic();
    }

    @Override
    public void onStopped(Learner learner) {
      models.put(learner.id(), learner.model().toArray());
      quarantines.put(learner.id(), learner.counters().get(LearnerCounter.QUARANTINES));
    }

    void requireSameAs(Simulation other) {
      assertThat(outcome.traceHash()).isEqualTo(other.outcome.traceHash());
      assertThat(models).hasSize(LEARNERS);
      models.forEach((learner, theta) ->
          assertThat(theta).containsExactly(other.models.get(learner), within(1e-4f)));
    }
  }
}

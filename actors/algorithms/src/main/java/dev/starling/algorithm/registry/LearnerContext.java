package dev.starling.algorithm.registry;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.LocalAlgorithm;
import dev.starling.algorithm.LocalModel;
import dev.starling.algorithm.NeighbourDraw;
import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.Metric;
import dev.starling.algorithm.robust.Attacks;
import dev.starling.check.Check;
import dev.starling.params.LayerRange;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import dev.starling.topology.Topology;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The {@link AlgorithmContext} of one learner. The learner supplies the time, and the adapter the
 * loss and the age. Used by one thread.
 */
public final class LearnerContext implements AlgorithmContext {
  private final AlgorithmSettings settings;
  private final Topology topology;
  private final int learner;
  private final long seed;
  private final LocalModel model;
  private final List<Metric> metrics;

  private final Map<String, DoubleSummaryStatistics> recent = new TreeMap<>();

  private ObjDoubleConsumer<Metric> metricSink = (metric, value) -> {};
  private long elapsedNs;
  private long earlierUpdates;
  private double loss = Double.NaN;
  private double messageAge = Double.NaN;

  /** Null outside the user's constructor: a checkpoint's layout depends on the vectors. */
  private Supplier<ParameterVector> allocator;

  LearnerContext(AlgorithmSetup setup) {
    settings = setup.settings();
    topology = setup.topology();
    learner = setup.self();
    seed = setup.seed();
    model = setup.model();
    metrics = AlgorithmRegistry.get(settings.name()).metrics();
  }

  /** Returns the context of a learner's algorithm; empty unless that is a user's class. */
  public static Optional<LearnerContext> of(Optimizer algorithm) {
    if (algorithm instanceof MessageAdapter<?> adapter) {
      return Optional.of(adapter.context());
    }
    return algorithm instanceof SynchronousAdapter adapter
        ? Optional.of(adapter.context())
        : Optional.empty();
  }

  /** Sets the time since the run began, and the updates before the learner's latest restart. */
  public void setProgress(long elapsedNs, long earlierUpdates) {
    this.elapsedNs = elapsedNs;
    this.earlierUpdates = earlierUpdates;
  }

  /** Converts the number of an update since the latest restart to its number in the run. */
  long inRun(long update) {
    return earlierUpdates + update;
  }

  /** Passes the values that the class records from now on to {@code sink}. */
  public void sendMetricsTo(ObjDoubleConsumer<Metric> sink) {
    metricSink = sink;
  }

  /** Passes on the mean of each metric's values since the previous call, by the metric's name. */
  public void takeRecentMeans(ObjDoubleConsumer<String> sink) {
    recent.forEach((name, values) -> sink.accept(name, values.getAverage()));
    recent.clear();
  }

  String name() {
    return settings.name();
  }

  void setLoss(double changed) {
    loss = changed;
  }

  void setMessageAge(double changed) {
    messageAge = changed;
  }

  /** Rejects an attack on a class that sends arrays, since only the class knows what they mean. */
  static void requireNoAttack(AlgorithmSetup setup) {
    Check.argument(
        setup.settings().attack().equals(Attacks.NONE),
        "faults.attack changes vectors, but %s sends named arrays; let the class itself attack",
        setup.settings().name());
  }

  /**
   * Runs the user's constructor, which may allocate from {@code vectors}.
   *
   * @param adapter owns those vectors; closed if the constructor fails
   */
  <T> T construct(
      Function<AlgorithmContext, T> constructor,
      LocalAlgorithm adapter,
      Supplier<ParameterVector> vectors) {
    allocator = vectors;
    try {
      return constructor.apply(this);
    } catch (RuntimeException e) {
      adapter.close();
      throw e;
    } finally {
      allocator = null;
    }
  }

  @Override
  public int getInt(Setting setting) {
    double value = getDouble(setting);
    if (value != (int) value) {
      throw new IllegalArgumentException(
          "algorithm.%s is %s; read it with getDouble".formatted(setting.name(), value));
    }
    return (int) value;
  }

  @Override
  public double getDouble(Setting setting) {
    if (AlgorithmRegistry.get(settings.name()).setting(setting.name()).isEmpty()) {
      throw new IllegalArgumentException(
          "the setting " + setting.name() + " must be a public static final field of the class");
    }
    return settings.getDouble(setting);
  }

  @Override
  public int learner() {
    return learner;
  }

  @Override
  public int learners() {
    return topology.size();
  }

  @Override
  public long seed() {
    return seed;
  }

  @Override
  public int[] neighbours() {
    return IntStream.range(0, topology.degree(learner))
        .map(index -> topology.neighbour(learner, index))
        .toArray();
  }

  @Override
  public int[] randomNeighbours(int count, long update) {
    if (count < 0) {
      throw new IllegalArgumentException("cannot draw " + count + " neighbours");
    }
    int available = Math.min(count, topology.degree(learner));
    return NeighbourDraw.of(topology, learner, seed, update, available);
  }

  @Override
  public ParameterVector newVector() {
    if (allocator == null) {
      throw new IllegalStateException("newVector() may be called only in the constructor");
    }
    return allocator.get();
  }

  @Override
  public List<LayerRange> layers() {
    return model.layers();
  }

  @Override
  public List<NamedTensor> tensors() {
    return model.namedTensors();
  }

  @Override
  public int samples() {
    return model.samples();
  }

  @Override
  public double lossAt(ParameterVector parameters, int... samples) {
    return model.lossAt(parameters, checked(samples), null);
  }

  @Override
  public double lossAndGradientAt(
      ParameterVector parameters, ParameterVector gradient, int... samples) {
    return model.lossAt(parameters, checked(samples), Objects.requireNonNull(gradient));
  }

  private int[] checked(int[] samples) {
    for (int sample : samples) {
      Check.argument(
          sample >= 0 && sample < samples(),
          "%s has asked for sample %s of learner %s, whose samples are 0 to %s",
          name(),
          sample,
          learner,
          samples() - 1);
    }
    return samples.length == 0 ? null : samples;
  }

  @Override
  public double loss() {
    return loss;
  }

  @Override
  public double seconds() {
    return elapsedNs / 1e9;
  }

  @Override
  public double messageAge() {
    return messageAge;
  }

  @Override
  public void record(Metric metric, double value) {
    if (metrics.stream().noneMatch(declared -> declared.name().equals(metric.name()))) {
      throw new IllegalArgumentException(
          "the metric " + metric.name() + " must be a public static final field of the class");
    }
    if (!Double.isNaN(value)) {
      recent.computeIfAbsent(metric.name(), _ -> new DoubleSummaryStatistics()).accept(value);
    }
    metricSink.accept(metric, value);
  }
}

package dev.starling.model;

import dev.starling.check.Check;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.python.PythonCode;
import dev.starling.python.PythonWorker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The code of a PyTorch module. Only {@link #create} reads and runs it.
 *
 * @param savedLabels the tensors that the module must have, as those of a saved model; empty to
 *     accept any
 * @param seed the seed under which the module is made, unsigned. It decides what is random outside
 *     θ, such as the mask of a hook. Empty for a model of release 0.8, which was made under the
 *     seed 0, has neither shared memory nor encoded tensors in θ, and always returns logits.
 */
public record TorchSpec(PythonCode code, String savedLabels, OptionalLong seed)
    implements ModelSpec {
  /** The option with which a stored run keeps the θ of release 0.8. */
  private static final String FIRST_LAYOUT = "layout=1";

  private static final Pattern SEED = Pattern.compile(" seed=(\\d+)$");
  private static final String METRICS = "metrics=";
  private static final String ROLE = "model";

  private static final String OPTION =
      "loss=[^=]+|optimizer=[^=]+|metrics=[^=]+|device=[^=]+|autocast=bfloat16|cuda-graphs=(on|off)|shape=[1-9]\\d*(x[1-9]\\d*)*|batch-norm=(mixed|local)|seed=\\d{1,20}|"
          + FIRST_LAYOUT;

  public TorchSpec {
    for (String option : optionsOf(code)) {
      if (!option.matches(OPTION)) {
        throw new IllegalArgumentException(
            ("unknown option '%s' of a PyTorch model; known: loss=NAME, optimizer=NAME,"
                    + " metrics=NAME,..., device=NAME, autocast=bfloat16, cuda-graphs=on, shape=CxHxW, batch-norm=mixed, batch-norm=local")
                .formatted(option));
      }
    }
    metricsOf(code);
  }

  /** Returns the metrics that the name of a model of any kind lists. */
  public static List<Criterion> metricsOf(String model) {
    return PythonCode.isNamedBy(model) ? metricsOf(PythonCode.parse(model)) : List.of();
  }

  List<Criterion> metrics() {
    return metricsOf(code);
  }

  private static List<Criterion> metricsOf(PythonCode code) {
    Map<String, Criterion> metrics = new LinkedHashMap<>();
    optionsOf(code).stream()
        .filter(option -> option.startsWith(METRICS))
        .flatMap(option -> Stream.of(option.substring(METRICS.length()).split(",", -1)))
        .map(TorchSpec::metric)
        .forEach(each ->
            Check.argument(
                metrics.put(each.name(), each) == null,
                "the metric %s is listed twice",
                each.name()));
    return List.copyOf(metrics.values());
  }

  private static Criterion metric(String text) {
    Check.argument(
        text.matches("[A-Za-z]\\w*(:max|:min)?"),
        "'%s' is no metric: write a name, and optionally :max or :min, as in metrics=psnr:max,error",
        text);
    String[] parts = (text + ":unstated").split(":", -1);
    Check.argument(
        !List.of(Criterion.LOSS.name(), Criterion.ACCURACY.name()).contains(parts[0]),
        "a metric cannot be called %s, as a built-in score is: choose another name",
        parts[0]);
    return new Criterion(parts[0], Criterion.Direction.valueOf(parts[1].toUpperCase(Locale.ROOT)));
  }

  /** Returns the architecture that a name stands for. */
  static TorchSpec parse(String name) {
    PythonCode code = PythonCode.parse(name);
    long seed = 0;
    for (String option : optionsOf(code)) {
      seed = option.matches("seed=\\d+") ? Long.parseUnsignedLong(option.split("=", 2)[1]) : seed;
    }
    return new TorchSpec(
        code,
        "",
        optionsOf(code).contains(FIRST_LAYOUT) ? OptionalLong.empty() : OptionalLong.of(seed));
  }

  /** Returns a name from which another process makes the module under the same seed. */
  public String name() {
    return seed.isEmpty()
        ? code.toString()
        : withOption(code, "seed=" + Long.toUnsignedString(seed.getAsLong()));
  }

  private static String withOption(PythonCode code, String option) {
    return code + (code.options().isEmpty() ? "?" : "&") + option;
  }

  /**
   * Returns the architecture of a saved model.
   *
   * @param definition its {@link TorchModel#definition}
   */
  static TorchSpec restore(String name, String definition) {
    Matcher seed = SEED.matcher(definition);
    return seed.find()
        ? new TorchSpec(
            PythonCode.parse(name),
            definition.substring(0, seed.start()),
            OptionalLong.of(Long.parseUnsignedLong(seed.group(1))))
        : new TorchSpec(PythonCode.parse(name), definition, OptionalLong.empty());
  }

  /** Returns the name under which a stored run's model keeps the θ of its {@code definition}. */
  public static String nameOfStored(String name, String definition) {
    if (!PythonCode.isNamedBy(name)
        || SEED.matcher(definition).find()
        || parse(name).seed.isEmpty()) {
      return name;
    }
    return withOption(PythonCode.parse(name), FIRST_LAYOUT);
  }

  /** Has no effect on a model of release 0.8. */
  public TorchSpec withSeed(long other) {
    return seed.isEmpty() ? this : new TorchSpec(code, savedLabels, OptionalLong.of(other));
  }

  String definitionWith(String labels) {
    return seed.isEmpty() ? labels : labels + " seed=" + Long.toUnsignedString(seed.getAsLong());
  }

  private static List<String> optionsOf(PythonCode code) {
    return code.options().isEmpty() ? List.of() : List.of(code.options().split("&", -1));
  }

  /** Starts importing PyTorch in the background, for a model that is created soon. */
  public static void prepare() {
    PythonWorker.acquire(ROLE).close();
  }

  @Override
  public TorchModel create(int features, int classes, int maxBatch) {
    return create(features, classes, maxBatch, false, Optional.empty());
  }

  /**
   * Returns the architecture for a thread that hosts learners. Unlike any other model, theirs does
   * not fall back on the CPU.
   *
   * @param guard lets a device check these bounds, so that Java need not wait for it. Only for an
   *     algorithm that takes sums of its vectors, and does not steer by the loss.
   */
  public ModelSpec forLearners(Optional<DivergenceSettings> guard) {
    return (features, classes, maxBatch) -> create(features, classes, maxBatch, true, guard);
  }

  /** Returns whether the learners' vectors are in the worker. */
  public boolean usesDevice() {
    return optionsOf(code).stream()
        .anyMatch(option -> option.startsWith("device=") && !option.equals("device=cpu"));
  }

  private TorchModel create(
      int features,
      int classes,
      int maxBatch,
      boolean hasLearners,
      Optional<DivergenceSettings> guard) {
    PythonWorker worker = PythonWorker.acquire(ROLE);
    try {
      return new TorchModel(worker, this, features, classes, maxBatch, hasLearners, guard);
    } catch (RuntimeException failure) {
      worker.close();
      throw failure;
    }
  }

  /** Returns whether a model's name, of any kind, has the option {@code optimizer}. */
  public static boolean namesOptimizer(String model) {
    return PythonCode.isNamedBy(model) && model.matches(".*[?&]optimizer=.*");
  }

  boolean hasOptimizer() {
    return optionsOf(code).stream().anyMatch(option -> option.startsWith("optimizer="));
  }

  boolean areStatisticsLocal() {
    return optionsOf(code).contains("batch-norm=local");
  }
}

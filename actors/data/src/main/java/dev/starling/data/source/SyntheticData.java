package dev.starling.data.source;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.NearestName;
import dev.starling.data.SourceSpec;
import dev.starling.data.UnknownDataException;
import dev.starling.data.preprocessing.Scaling;
import dev.starling.random.RandomStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Seeded synthetic data, for experiments with a known solution.
 *
 * <ul>
 *   <li>{@code linear}: y = a·x + ε, with x standard normal in {@code features} dimensions (default
 *       10) and a a random unit vector; then standardized (see {@link Scaling}) unless {@code
 *       scale=none};
 *   <li>{@code sine}: y = sin(πx) + ε, with x uniform in [−1, 1);
 *   <li>{@code two-means}: y = −1 + ε for the first half and +1 + ε for the second, with one
 *       feature that is always 0. A linear model then learns only its intercept, and the loss
 *       ½(b−y)² is a scalar quadratic whose pooled optimum is 0, or close to 0 with noise;
 *   <li>{@code teacher}: the class whose score from a {@link TeacherNetwork}, plus ε, is highest.
 * </ul>
 *
 * ε is normal with standard deviation {@code noise} (default 0.1, and 0 in {@code two-means}; in
 * {@code linear} it is relative to the standard deviation of a·x, which is 1). {@code samples}
 * (default 2,000) is the size of the training set; the validation and test sets are drawn in
 * addition, each a quarter of that size, and in {@code teacher} at most 10,000.
 */
public final class SyntheticData {
  static final List<String> NAMES = List.of("linear", "sine", "two-means", "teacher");
  private static final int DEFAULT_SAMPLES = 2_000;
  private static final int DEFAULT_FEATURES = 10;
  private static final double DEFAULT_NOISE = 0.1;
  private static final int MAX_TEACHER_HELD_OUT = 10_000;

  private final SourceSpec spec;
  private final int samples;
  private final double noise;
  private final RandomStream random;

  private SyntheticData(SourceSpec spec, long seed) {
    this.spec = spec;
    this.samples = trainingRows(spec);
    this.noise = spec.number("noise", spec.argument().equals("two-means") ? 0 : DEFAULT_NOISE, 0);
    this.random = RandomStream.named(seed, "synthetic", 0);
  }

  /** Returns the size of the training set without drawing it. */
  public static int trainingRows(SourceSpec spec) {
    return spec.whole("samples", DEFAULT_SAMPLES, 1);
  }

  static DataSplit open(SourceSpec spec, long seed) {
    String name = spec.argument();
    if (!NAMES.contains(name)) {
      throw new UnknownDataException(
          "unknown synthetic data '%s'%s; known: %s"
              .formatted(name, NearestName.question(name, NAMES), String.join(", ", NAMES)));
    }
    spec.requireOptionsAmong(options(name));
    SyntheticData data = new SyntheticData(spec, seed);
    return switch (name) {
      case "linear" -> Scaling.apply(spec, data.linear());
      case "sine" -> data.split(data::sine);
      case "teacher" -> data.teacher();
      default -> data.twoMeans();
    };
  }

  private static Set<String> options(String name) {
    return new TreeSet<>(
        switch (name) {
          case "linear" -> List.of("samples", "noise", "features", Scaling.OPTION);
          default -> List.of("samples", "noise");
        });
  }

  private DataSplit linear() {
    int features = spec.whole("features", DEFAULT_FEATURES, 1);
    double[] slopes = new double[features];
    double squares = 0;
    for (int i = 0; i < features; i++) {
      slopes[i] = random.nextGaussian();
      squares += slopes[i] * slopes[i];
    }
    for (int i = 0; i < features; i++) {
      slopes[i] /= Math.sqrt(squares);
    }
    return split((name, size) -> linear(name, size, slopes));
  }

  private DataSet linear(String name, int size, double[] slopes) {
    int features = slopes.length;
    float[] x = new float[Math.multiplyExact(size, features)];
    float[] y = new float[size];
    for (int row = 0; row < size; row++) {
      double target = noise * random.nextGaussian();
      for (int i = 0; i < features; i++) {
        x[row * features + i] = (float) random.nextGaussian();
        target += slopes[i] * x[row * features + i];
      }
      y[row] = (float) target;
    }
    return new DataSet(name, features, 0, x, y);
  }

  private DataSet sine(String name, int size) {
    float[] x = new float[size];
    float[] y = new float[size];
    for (int row = 0; row < size; row++) {
      x[row] = (float) (2 * random.nextDouble() - 1);
      y[row] = (float) (StrictMath.sin(Math.PI * x[row]) + noise * random.nextGaussian());
    }
    return new DataSet(name, 1, 0, x, y);
  }

  private DataSplit twoMeans() {
    if (samples % 2 != 0) {
      throw spec.refused("samples must be even, so that the two halves are equal");
    }
    return split(this::twoMeans);
  }

  private DataSet twoMeans(String name, int size) {
    float[] y = new float[size];
    for (int row = 0; row < size; row++) {
      y[row] = (float) ((row < size / 2 ? -1 : 1) + noise * random.nextGaussian());
    }
    return new DataSet(name, 1, 0, new float[size], y);
  }

  private DataSplit teacher() {

    TeacherNetwork teacher = new TeacherNetwork(random);
    return split((name, size) -> teacher.draw(name, size, noise));
  }

  private DataSplit split(Generator generator) {
    int maxHeldOut = spec.argument().equals("teacher") ? MAX_TEACHER_HELD_OUT : Integer.MAX_VALUE;
    // An even size keeps two-means balanced in every set.
    int held = Math.min(maxHeldOut, 2 * (int) ((samples + 7L) / 8));
    String name = spec.argument();
    return new DataSplit(
        generator.make(name + " train", samples),
        generator.make(name + " validation", held),
        generator.make(name + " test", held));
  }

  private interface Generator {
    DataSet make(String name, int size);
  }
}

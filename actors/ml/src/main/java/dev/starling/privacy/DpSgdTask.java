package dev.starling.privacy;

import dev.starling.data.DataSet;
import dev.starling.learning.LocalTask;
import dev.starling.model.ClippedGradientSum;
import dev.starling.params.LayerRange;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.random.RandomStream;
import java.util.List;
import java.util.Optional;

/**
 * A learner's task under DP-SGD. Each step draws a Poisson sample B of the rows and returns
 *
 * <pre>  g = (Σ over B of clip(∇loss, C) + N(0, σ²C²·I)) / (q·n)</pre>
 *
 * <p>with the symbols of {@link DpSgdPlan}. Nothing else depends on the rows: the loss is reported
 * as 0, the number of samples is the plan's n, and the task has no hash of its rows or batches.
 * Once the steps are spent, the gradient is 0 and the learner only follows its peers. Used by one
 * thread.
 */
public final class DpSgdTask implements LocalTask {
  private final LocalTask plain;
  private final DataSet train;
  private final int[] rows;
  private final ClippedGradientSum sum;
  private final DpSgdPlan plan;
  private final StepAccount account;
  private final Optional<NoiseSource> secureNoise;
  private long stepsTaken;

  /**
   * @param plain the task without privacy, which supplies only the initial θ and the gradient's
   *     memory
   * @param rows the partition, as row indices into {@code train}; neither copied nor modified
   * @param sharedSum shared by all tasks of a thread
   * @param secureNoise empty in a simulation, which draws from the learner's seeded stream
   */
  public DpSgdTask(
      LocalTask plain,
      DataSet train,
      int[] rows,
      ClippedGradientSum sharedSum,
      DpSgdPlan plan,
      StepAccount account,
      Optional<NoiseSource> secureNoise) {
    this.plain = plain;
    this.train = train;
    this.rows = rows;
    this.sum = sharedSum;
    this.plan = plan;
    this.account = account;
    this.secureNoise = secureNoise;
  }

  @Override
  public int parameters() {
    return plain.parameters();
  }

  @Override
  public List<LayerRange> layers() {
    return plain.layers();
  }

  @Override
  public List<NamedTensor> namedTensors() {
    return plain.namedTensors();
  }

  @Override
  public int samples() {
    return plan.rows();
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    plain.initialise(theta, random);
  }

  @Override
  public double nextBatch(ParameterVector theta, RandomStream order) {
    ParameterVector gradient = gradient();
    SampledGaussian mechanism = plan.mechanism();
    if (stepsTaken >= mechanism.steps() || !account.charge()) {
      gradient.fill(0);
      return 0;
    }
    stepsTaken++;
    NoiseSource noise = secureNoise.orElseGet(() -> NoiseSource.seeded(order));
    double rate = mechanism.samplingRate();
    sum.begin(theta, plan.clipNorm());
    for (long at = noise.nextGap(rate); at < rows.length; at += 1 + noise.nextGap(rate)) {
      sum.add(train, rows[(int) at]);
    }
    double[] clipped = sum.end();
    double deviation = mechanism.noiseMultiplier() * plan.clipNorm();
    for (int i = 0; i < clipped.length; i++) {
      gradient.set(i, (float) (noise.perturb(clipped[i], deviation) / plan.expectedBatch()));
    }
    return 0;
  }

  @Override
  public ParameterVector gradient() {
    return plain.gradient();
  }

  @Override
  public boolean hasOwnParameters() {
    return false;
  }

  /** Writes the number of steps, so that the cap follows a learner to another node. */
  @Override
  public void save(StateWriter out) {
    out.putLong(stepsTaken);
  }

  @Override
  public void restore(StateReader in) {
    stepsTaken = in.getLong();
  }
}

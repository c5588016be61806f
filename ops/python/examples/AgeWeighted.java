import dev.starling.algorithm.Setting;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.algorithm.custom.Metric;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/** Gossip that gives an old model less weight. staleness_sweep.py compiles and runs this class. */
public final class AgeWeighted implements GossipAlgorithm {
  public static final Setting DECAY =
      Setting.ofDouble("decay", 0.5, "[0, inf)", "A model's weight is 0.5 / (1 + age)^decay.");
  public static final Metric WEIGHT = Metric.mean("mixing-weight", "mean weight of a received model");

  private final AlgorithmContext context;
  private final double decay;

  public AgeWeighted(AlgorithmContext context) {
    this.context = context;
    decay = context.getDouble(DECAY);
  }

  @Override
  public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
    float weight = (float) (0.5 / StrictMath.pow(1 + age, decay));
    Kernels.scale(1 - weight, model);
    Kernels.axpy(weight, message, model);
    context.record(WEIGHT, weight);
  }
}

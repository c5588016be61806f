package dev.starling.summary;

import dev.starling.measure.Spread;
import dev.starling.privacy.DpSgdPlan;
import dev.starling.run.PrivacyPlans;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The guarantee of DP-SGD for the training rows of each learner, and the parameters that give it.
 *
 * @param epsilon the bound if a learner takes all its steps
 * @param noise {@code secure}, or {@code seeded} in a simulation, whose model is not private
 * @param steps the most steps that a learner may take
 * @param stepSize the initial learning rate, after {@code privacy.parameter-noise} has limited it
 * @param expectedBatch expected batch size, over learners
 * @param noiseMultiplier over learners
 */
public record PrivacySummary(
    double epsilon,
    double delta,
    String noise,
    long steps,
    double clipNorm,
    double stepSize,
    Spread samplingRate,
    Spread expectedBatch,
    Spread noiseMultiplier) {
  private static final String SECURE = "secure";

  /** Returns null for a run without DP-SGD. */
  public static PrivacySummary of(RunAssembly assembly, boolean isRealTime) {
    if (assembly.privacyPlans().isEmpty()) {
      return null;
    }
    RunDescription run = assembly.description();
    PrivacyPlans source = assembly.privacyPlans().get();
    List<DpSgdPlan> plans = IntStream.range(0, run.learners()).mapToObj(source::planOf).toList();
    return new PrivacySummary(
        run.privacy().epsilon(),
        run.privacy().delta(),
        isRealTime ? SECURE : "seeded",
        run.stepsPerLearner(),
        run.privacy().clipNorm(),
        assembly.settingsOf(0).optimizer().schedule().initialRate(),
        spread(plans, plan -> plan.mechanism().samplingRate()),
        spread(plans, DpSgdPlan::expectedBatch),
        spread(plans, plan -> plan.mechanism().noiseMultiplier()));
  }

  /** Returns whether the noise is unpredictable, so that the guarantee holds. */
  public boolean protects() {
    return SECURE.equals(noise);
  }

  private static Spread spread(List<DpSgdPlan> plans, ToDoubleFunction<DpSgdPlan> figure) {
    return Spread.of(plans.stream().mapToDouble(figure).toArray());
  }
}

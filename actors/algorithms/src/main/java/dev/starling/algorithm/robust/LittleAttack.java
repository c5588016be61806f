package dev.starling.algorithm.robust;

import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * The "a little is enough" (ALIE) attack: sends μ − z·σ per parameter, which stays within the
 * spread of the honest models yet biases their mean. Source: Baruch, Baruch and Goldberg, NeurIPS
 * 2019.
 *
 * <p>The attacker is not omniscient: μ and σ are moving estimates over roughly the last {@value
 * #MEMORY} models that it received.
 */
final class LittleAttack implements Attack {
  private static final int MEMORY = 8;

  private final double deviations;
  private final ParameterVector mean;
  private final ParameterVector variance;
  private final ParameterVector heard;

  /**
   * @param deviations z, in standard deviations
   */
  LittleAttack(double deviations, int parameters) {
    this.deviations = deviations;
    mean = ParameterVector.allocate(parameters);
    variance = ParameterVector.allocate(parameters);
    heard = ParameterVector.allocate(parameters);
  }

  @Override
  public void alter(ParameterVector sent) {
    for (int i = 0; i < sent.length(); i++) {
      if (heard.get(i) > 0) {
        sent.set(i, (float) (mean.get(i) - deviations * Math.sqrt(variance.get(i))));
      }
    }
  }

  @Override
  public void observe(int offset, ParameterView received) {
    for (int i = 0; i < received.length(); i++) {
      int at = offset + i;
      float count = Math.min(MEMORY, heard.get(at) + 1);
      float residual = received.get(i) - mean.get(at);
      mean.set(at, mean.get(at) + residual / count);
      variance.set(at, (1 - 1 / count) * (variance.get(at) + residual * residual / count));
      heard.set(at, count);
    }
  }

  @Override
  public void save(StateWriter out) {
    out.putParameters(mean);
    out.putParameters(variance);
    out.putParameters(heard);
  }

  @Override
  public void restore(StateReader in) {
    in.getParameters(mean);
    in.getParameters(variance);
    in.getParameters(heard);
  }

  @Override
  public void close() {
    mean.close();
    variance.close();
    heard.close();
  }
}

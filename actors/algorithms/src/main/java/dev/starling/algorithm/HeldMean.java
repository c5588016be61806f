package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Global average over the subset of learners that hold a valid model. Every learner adopts the
 * average, or keeps its own model if there is no holder. Used by one thread.
 */
final class HeldMean {
  private final BooleanSupplier holds;
  private final UnaryOperator<ParameterVector> held;
  private final Consumer<ParameterVector> then;

  /** Fraction of the learners that hold a model. */
  private double holders;

  /**
   * @param holds whether this learner holds a valid model
   * @param held returns that model, given θ
   * @param then called with θ after averaging
   */
  HeldMean(
      BooleanSupplier holds, UnaryOperator<ParameterVector> held, Consumer<ParameterVector> then) {
    this.holds = holds;
    this.held = held;
    this.then = then;
  }

  List<RoundMixing> mixings() {
    return List.of(
        RoundMixing.ofNumber(
            RoundMixing.Among.EVERYBODY,
            () -> holds.getAsBoolean() ? 1 : 0,
            share -> holders = share),
        new RoundMixing(RoundMixing.Among.EVERYBODY, this::offer, this::take));
  }

  private void offer(ParameterVector theta, ParameterVector offered) {
    if (holds.getAsBoolean()) {
      offered.copyFrom(held.apply(theta));
    } else {
      offered.fill(0);
    }
  }

  private void take(ParameterVector theta, ParameterVector offered, ParameterVector mixed) {
    if (holders > 0) {
      theta.copyFrom(mixed);
      Kernels.scale((float) (1 / holders), theta);
    }
    then.accept(theta);
  }
}

package dev.starling.algorithm.registry;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.algorithm.RoundMixing;
import dev.starling.algorithm.StateFields;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.SynchronousAlgorithm;
import dev.starling.check.Check;
import dev.starling.params.ParameterVector;
import java.util.List;
import java.util.function.Function;

/** Runs a user's {@link SynchronousAlgorithm} like a built-in one. */
final class SynchronousAdapter extends RoundAlgorithm {
  private final LearnerContext context;
  private final SynchronousAlgorithm delegate;
  private final int period;
  private boolean isRestored;
  private final List<RoundMixing> withNeighbours = mixingAmong(RoundMixing.Among.NEIGHBOURS);
  private final List<RoundMixing> withAll = mixingAmong(RoundMixing.Among.EVERYBODY);

  SynchronousAdapter(
      AlgorithmSetup setup,
      Function<AlgorithmContext, ? extends SynchronousAlgorithm> constructor) {
    super(setup, /* hasSchedule= */ true);
    context = new LearnerContext(setup);
    delegate = context.construct(constructor, this, this::vector);
    try {
      if (sendsArrays()) {
        LearnerContext.requireNoAttack(setup);
      }
      period = delegate.syncPeriod();
      if (period < 1) {
        throw new IllegalArgumentException(
            "the sync period of %s must be at least 1, was %d"
                .formatted(setup.settings().name(), period));
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  LearnerContext context() {
    return context;
  }

  private List<RoundMixing> mixingAmong(RoundMixing.Among among) {
    return List.of(
        new RoundMixing(
            among,
            (theta, message) -> delegate.writeMessage(theta, message),
            (theta, message, average) -> delegate.onAverage(theta, average)));
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    if ((round + 1) % period != 0) {
      return List.of();
    }
    boolean isGlobal = delegate.averagesGlobally(round / period);
    if (delegate instanceof SynchronousAlgorithm.WithArrays rule) {
      Check.argument(
          !isGlobal,
          "%s sends named arrays, which cannot be averaged globally; use the complete graph",
          context.name());
      return List.of(
          RoundMixing.ofArrays(new RoundMixing.Arrays(rule::makeMessage, rule::onMessages)));
    }
    return isGlobal ? withAll : withNeighbours;
  }

  @Override
  public void observe(double loss) {
    context.setLoss(loss);
  }

  @Override
  protected void move(ParameterVector theta, ParameterVector gradient, double size) {
    delegate.step(theta, gradient, size, local());
  }

  @Override
  public boolean sendsArrays() {
    return delegate instanceof SynchronousAlgorithm.WithArrays;
  }

  @Override
  public void restart(boolean isFirst) {
    // A resumed run begins with the first epoch too.
    if (!isFirst || isRestored) {
      isRestored = false;
      delegate.onMembershipChange();
    }
  }

  @Override
  public ParameterVector evaluatedModel(ParameterVector theta) {
    return delegate.evaluatedModel(theta);
  }

  @Override
  public void reset() {
    super.reset();
    context.setLoss(Double.NaN);
    delegate.reset();
  }

  @Override
  protected void checkpoint(StateFields state) {
    state.part(
        delegate::save,
        in -> {
          delegate.restore(in);
          isRestored = true;
        });
  }

  @Override
  public void close() {
    super.close();
    // Null if the user's constructor has failed.
    if (delegate != null) {
      delegate.close();
    }
  }
}

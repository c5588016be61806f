package dev.starling.algorithm.registry;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.StateFields;
import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.algorithm.async.Contents;
import dev.starling.algorithm.async.Outbox;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.CustomAlgorithm;
import dev.starling.params.ParameterVector;
import java.util.function.Function;

/** The part of an adapter that the two kinds of users' classes without rounds share. */
abstract class MessageAdapter<T extends CustomAlgorithm> extends AsyncAlgorithm {
  private final LearnerContext context;
  private final T delegate;
  private final boolean sendsArrays;

  MessageAdapter(
      AlgorithmSetup setup,
      Function<AlgorithmContext, ? extends T> constructor,
      boolean sendsArrays) {
    super(setup);
    this.sendsArrays = sendsArrays;
    if (sendsArrays) {
      LearnerContext.requireNoAttack(setup);
    }
    context = new LearnerContext(setup);
    delegate = context.construct(constructor, this, this::vector);
  }

  final LearnerContext context() {
    return context;
  }

  final T delegate() {
    return delegate;
  }

  /** Calls the class's {@code onMessage}, while the context has the message's age. */
  abstract void deliver(ParameterVector theta, int source, Contents message);

  @Override
  public final boolean sendsArrays() {
    return sendsArrays;
  }

  @Override
  public final boolean needsLag() {
    return true;
  }

  @Override
  protected final void take(ParameterVector theta, int source, Contents message, Outbox out) {
    context.setMessageAge(ageOf(source, message));
    deliver(theta, source, message);
    context.setMessageAge(Double.NaN);
  }

  /** Keeps θ, because only the user's algorithm knows what its messages hold. */
  @Override
  protected final boolean adopt(ParameterVector theta, Contents message) {
    return true;
  }

  @Override
  public final void observe(double loss) {
    context.setLoss(loss);
  }

  @Override
  protected final void move(ParameterVector theta, ParameterVector gradient, double size) {
    delegate.step(theta, gradient, size, local());
  }

  @Override
  public final ParameterVector evaluatedModel(ParameterVector theta) {
    return delegate.evaluatedModel(theta);
  }

  @Override
  public final void reset() {
    super.reset();
    context.setLoss(Double.NaN);
    delegate.reset();
  }

  @Override
  protected final void checkpoint(StateFields state) {
    state.part(delegate::save, delegate::restore);
  }

  @Override
  public final void close() {
    super.close();
    // Null if the user's constructor has failed.
    if (delegate != null) {
      delegate.close();
    }
  }
}

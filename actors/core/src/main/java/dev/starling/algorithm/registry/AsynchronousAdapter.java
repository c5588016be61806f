package dev.starling.algorithm.registry;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.algorithm.async.AsyncSetup;
import dev.starling.algorithm.async.Contents;
import dev.starling.algorithm.async.Outbox;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.AsynchronousAlgorithm;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Runs a user's {@link AsynchronousAlgorithm} like a built-in one. */
final class AsynchronousAdapter extends AsyncAlgorithm {
  private final AsynchronousAlgorithm delegate;

  AsynchronousAdapter(
      AsyncSetup setup, Function<AlgorithmContext, ? extends AsynchronousAlgorithm> constructor) {
    super(setup);
    delegate =
        new LearnerContext(setup.settings(), setup.topology(), setup.self(), setup.seed())
            .construct(constructor, this, this::vector);
  }

  @Override
  protected int[] targets(long update) {
    int[] peers = delegate.selectPeers(update);
    for (int peer : peers) {
      if (!isNeighbour(peer)) {
        throw new IllegalArgumentException(
            "%s.selectPeers returned %d, which is no neighbour of learner %d"
                .formatted(delegate.getClass().getName(), peer, self()));
      }
    }
    return peers;
  }

  private boolean isNeighbour(int peer) {
    if (topology().isComplete()) {
      return peer >= 0 && peer < topology().size() && peer != self();
    }
    return IntStream.range(0, topology().degree(self()))
        .anyMatch(index -> topology().neighbour(self(), index) == peer);
  }

  @Override
  protected void write(int target, ParameterVector theta, Contents message) {
    delegate.writeMessage(theta, message.vector(), target);
  }

  @Override
  protected void take(ParameterVector theta, int source, Contents message, Outbox out) {
    delegate.onMessage(theta, message.vector(), source, updatesSince(source, message.version()));
  }

  /** Keeps θ, because only the user's algorithm knows what its messages hold. */
  @Override
  protected boolean adopt(ParameterVector theta, Contents message) {
    return true;
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    delegate.afterUpdate(theta, update);
  }

  @Override
  protected void move(ParameterVector theta, ParameterVector gradient, double size) {
    delegate.step(theta, gradient, size, local());
  }

  @Override
  public void reset() {
    super.reset();
    delegate.reset();
  }

  @Override
  public void save(StateWriter out) {
    super.save(out);
    delegate.save(out);
  }

  @Override
  public void restore(StateReader in) {
    super.restore(in);
    delegate.restore(in);
  }
}

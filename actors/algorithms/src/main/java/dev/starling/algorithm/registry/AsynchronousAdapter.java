package dev.starling.algorithm.registry;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.async.Contents;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.AsynchronousAlgorithm;
import dev.starling.params.ParameterVector;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Runs a user's {@link AsynchronousAlgorithm} like a built-in one. */
final class AsynchronousAdapter extends MessageAdapter<AsynchronousAlgorithm> {

  AsynchronousAdapter(
      AlgorithmSetup setup,
      Function<AlgorithmContext, ? extends AsynchronousAlgorithm> constructor,
      boolean sendsArrays) {
    super(setup, constructor, sendsArrays);
  }

  @Override
  protected int[] targets(long update) {
    int[] peers = delegate().selectPeers(context().inRun(update));
    for (int peer : peers) {
      if (!isNeighbour(peer)) {
        throw new IllegalArgumentException(
            "%s has selected the peer %d, which is no neighbour of learner %d"
                .formatted(context().name(), peer, self()));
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
    if (delegate() instanceof AsynchronousAlgorithm.WithArrays rule) {
      message.putArrays(rule.makeMessage(theta, target));
    } else {
      delegate().writeMessage(theta, message.vector(), target);
    }
  }

  @Override
  void deliver(ParameterVector theta, int source, Contents message) {
    if (delegate() instanceof AsynchronousAlgorithm.WithArrays rule) {
      rule.onMessage(theta, message.arrays(), source, updatesSince(source, message.version()));
    } else {
      delegate()
          .onMessage(theta, message.vector(), source, updatesSince(source, message.version()));
    }
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    delegate().afterUpdate(theta, context().inRun(update));
  }
}

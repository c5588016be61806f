package dev.starling.algorithm.registry;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.async.Contents;
import dev.starling.algorithm.async.Outbox;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.params.ParameterVector;
import java.util.function.Function;

/** Runs a user's {@link GossipAlgorithm}, whose messages the gossip clock triggers. */
final class GossipAdapter extends MessageAdapter<GossipAlgorithm> {
  GossipAdapter(
      AlgorithmSetup setup,
      Function<AlgorithmContext, ? extends GossipAlgorithm> constructor,
      boolean sendsArrays) {
    super(setup, constructor, sendsArrays);
  }

  @Override
  public boolean isPush(int kind) {
    return true;
  }

  @Override
  protected void share(long update, Outbox out) {
    // An update triggers no message.
  }

  @Override
  protected void write(int target, ParameterVector theta, Contents message) {
    if (delegate() instanceof GossipAlgorithm.WithArrays rule) {
      message.putArrays(rule.makeMessage(theta, target));
    } else {
      delegate().writeMessage(theta, message.vector(), target);
    }
  }

  @Override
  void deliver(ParameterVector theta, int source, Contents message) {
    if (delegate() instanceof GossipAlgorithm.WithArrays rule) {
      rule.onMessage(theta, message.arrays(), source, context().messageAge());
    } else {
      delegate().onMessage(theta, message.vector(), source, context().messageAge());
    }
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    delegate().afterUpdate(theta, context().inRun(update));
  }
}

package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.ReusedFrame;
import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;

/**
 * A zero-copy view of an instant, unfragmented push: its frame of versions, with the parameters
 * attached, both in the source's memory. A receiver that finds them valid consumes the push in a
 * single input. Reused for each push; used by one thread.
 */
final class LentPush extends ReusedFrame {
  private final ParameterView parameters = new ParameterView();

  private VersionVector versions;

  /** Wraps the push that {@code learner} has just requested. */
  void aim(Learner learner, int to) {
    versions = learner.versions();
    session = VirtualFrame.SESSION;
    kind = FrameKind.PUSH_VERSIONS;
    length = versions.count();
    source = learner.id();
    target = to;
    pushSequence = learner.pushSequence();
    sourceVersion = versions.own();
    capacityIntegral = learner.capacityIntegral();
    parameters.wrap(learner.parameters(), 0, learner.parameters().length());
  }

  @Override
  public long version(int index) {
    return versions.column(index);
  }

  @Override
  public boolean hasNegativeVersion() {
    return versions.hasNegative();
  }

  @Override
  public VersionVector lentVersions() {
    return versions;
  }

  @Override
  public ParameterView lentParameters() {
    return parameters;
  }

  @Override
  public ParameterView parameters() {
    throw new IllegalStateException("a frame of versions carries no parameters");
  }
}

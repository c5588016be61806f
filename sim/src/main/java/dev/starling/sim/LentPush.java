package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;

/**
 * A zero-copy view of an instant, unfragmented push: its frame of versions, with the parameters
 * attached, both in the source's memory. A receiver that finds them valid consumes the push in a
 * single input. Reused for each push; used by one thread.
 */
final class LentPush implements FrameView {
  private final ParameterView parameters = new ParameterView();

  private VersionVector versions;
  private int source;
  private int target;
  private long sequence;
  private long sourceVersion;
  private double capacityIntegral;

  /** Wraps the push that {@code learner} has just requested. */
  void aim(Learner learner, int to) {
    versions = learner.versions();
    source = learner.id();
    target = to;
    sequence = learner.pushSequence();
    sourceVersion = versions.own();
    capacityIntegral = learner.capacityIntegral();
    parameters.wrap(learner.parameters(), 0, learner.parameters().length());
  }

  @Override
  public int session() {
    return VirtualFrame.SESSION;
  }

  @Override
  public FrameKind kind() {
    return FrameKind.PUSH_VERSIONS;
  }

  @Override
  public int source() {
    return source;
  }

  @Override
  public int target() {
    return target;
  }

  @Override
  public long pushSequence() {
    return sequence;
  }

  @Override
  public long sourceVersion() {
    return sourceVersion;
  }

  @Override
  public double capacityIntegral() {
    return capacityIntegral;
  }

  @Override
  public boolean carriesVersions() {
    return true;
  }

  @Override
  public int offset() {
    return 0;
  }

  @Override
  public int length() {
    return versions.count();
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

package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;

/**
 * The first of the two frames of a push that arrives at once and uncut: all versions, with the
 * parameters lent beside them, both where their source has them. A learner that finds nothing wrong
 * takes it all in one input. Aimed anew for each push; used by one thread.
 */
final class LentPush implements FrameView {
  private final ParameterView parameters = new ParameterView();

  private VersionVector versions;
  private int source;
  private int target;
  private long sequence;
  private long sourceVersion;
  private double trim;

  /** Aims at the push that {@code learner} has just asked for. */
  void aim(Learner learner, int to) {
    versions = learner.versions();
    source = learner.id();
    target = to;
    sequence = learner.pushSequence();
    sourceVersion = versions.own();
    trim = learner.capacityIntegral();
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
    return trim;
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

package dev.starling.site;

import dev.starling.learning.message.FrameView;
import dev.starling.params.ParameterView;

/** Presents a slice of a push to a learner, as a frame of versions or of parameters. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record PushFrame(
    RunMessage.Push push, int source, int target, long[] versions, ParameterView parameters)
    implements FrameView {
  static PushFrame ofVersions(RunMessage.Push push, int source, int target, long[] versions) {
    return new PushFrame(push, source, target, versions, null);
  }

  static PushFrame ofParameters(
      RunMessage.Push push, int source, int target, ParameterView values) {
    return new PushFrame(push, source, target, null, values);
  }

  @Override
  public int session() {
    return 0;
  }

  @Override
  public long pushSequence() {
    return push.sequence();
  }

  @Override
  public long sourceVersion() {
    return push.version();
  }

  @Override
  public double capacityIntegral() {
    return push.integral();
  }

  @Override
  public boolean carriesVersions() {
    return versions != null;
  }

  @Override
  public int offset() {
    return carriesVersions() ? 0 : push.offset();
  }

  @Override
  public int length() {
    return carriesVersions() ? versions.length : parameters.length();
  }

  @Override
  public long version(int index) {
    return versions[index];
  }
}

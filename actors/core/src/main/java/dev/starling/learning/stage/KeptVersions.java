package dev.starling.learning.stage;

import dev.starling.params.ParameterVector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Earlier parameters of a stage, each for as long as a pass needs them. Their memory is used again;
 * there are never more than passes under way. Used by one thread.
 */
final class KeptVersions implements AutoCloseable {
  private final List<ParameterVector> all = new ArrayList<>();
  private final Deque<ParameterVector> free = new ArrayDeque<>();

  /** Keeps {@code theta} for those of {@code passes} that went forward with it. */
  void keep(ParameterVector theta, MicroBatch[] passes) {
    ParameterVector kept = null;
    for (MicroBatch pass : passes) {
      if (needsVersion(pass) && pass.version == null) {
        if (kept == null) {
          kept = take(theta);
        }
        pass.version = kept;
      }
    }
  }

  /** The pass needs its version no more. */
  void release(MicroBatch done, MicroBatch[] passes) {
    ParameterVector version = done.version;
    done.version = null;
    if (version == null) {
      return;
    }
    for (MicroBatch pass : passes) {
      if (pass.version == version) {
        return;
      }
    }
    free.push(version);
  }

  /** Versions that a pass needs now. */
  int count() {
    return all.size() - free.size();
  }

  private static boolean needsVersion(MicroBatch pass) {
    return pass.state == MicroBatch.State.AHEAD || pass.state == MicroBatch.State.RETURNED;
  }

  private ParameterVector take(ParameterVector theta) {
    if (free.isEmpty()) {
      ParameterVector fresh = ParameterVector.allocate(theta.length());
      all.add(fresh);
      free.push(fresh);
    }
    ParameterVector kept = free.pop();
    kept.copyFrom(theta);
    return kept;
  }

  @Override
  public void close() {
    all.forEach(ParameterVector::close);
  }
}

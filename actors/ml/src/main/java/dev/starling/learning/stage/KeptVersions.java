package dev.starling.learning.stage;

import dev.starling.params.ParameterVector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Weight stashing: keeps earlier versions of a stage's parameters while a micro-batch needs them.
 * Buffers are reused, and never outnumber the micro-batches in flight. Used by one thread.
 */
final class KeptVersions implements AutoCloseable {
  private final List<ParameterVector> all = new ArrayList<>();
  private final Deque<ParameterVector> free = new ArrayDeque<>();

  /** Stashes a copy of {@code theta} for the micro-batches whose forward pass used it. */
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

  /** Releases the version of {@code done}, and recycles it if no other micro-batch uses it. */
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

  /** Returns the number of stashed versions in use. */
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

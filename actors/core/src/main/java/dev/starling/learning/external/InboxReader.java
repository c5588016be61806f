package dev.starling.learning.external;

import dev.starling.params.ParameterVector;
import java.nio.FloatBuffer;

/**
 * The trainer's side of a {@link SharedModel}, for a trainer in this JVM. The trainer keeps its
 * parameters in a buffer of its own, of which θ is a staging copy. Used by the trainer's thread.
 */
public final class InboxReader {
  private final SharedModel shared;
  private final FloatBuffer parameters;
  private final float[] own = new float[SharedModel.BLOCK_LENGTH];
  private final float[] received = new float[SharedModel.BLOCK_LENGTH];

  /**
   * @param parameters the trainer's parameters, from index 0 to the limit; at most as long as θ
   */
  public InboxReader(SharedModel shared, FloatBuffer parameters) {
    this.shared = shared;
    this.parameters = parameters;
  }

  /** Copies the trainer's parameters to θ, from which the node pushes. */
  public void publish() {
    for (int from = 0; from < parameters.limit(); from += own.length) {
      int count = Math.min(own.length, parameters.limit() - from);
      parameters.get(from, own, 0, count);
      shared.parameters().copyFrom(from, own, 0, count);
    }
  }

  /**
   * Mixes the older inbox into the trainer's parameters and into θ. Never waits.
   *
   * @return whether an inbox was applied
   */
  public boolean apply() {
    int active = shared.activeBox();
    if (shared.isFilled(active) && !shared.isFilled(1 - active)) {
      active = 1 - active;
      shared.set(HeaderWord.ACTIVE, active);
    }
    int box = 1 - active;
    if (!shared.isFilled(box) || !shared.locks().tryLock(box)) {
      return false;
    }
    try {
      ParameterVector weights = shared.weights().get(box);
      for (int block = 0; block * own.length < parameters.limit(); block++) {
        if (weights.get(block) > 0) {
          mix(shared.inboxes().get(box), block * own.length, weights.get(block));
        }
      }
      shared.set(HeaderWord.filled(box), 0);
    } finally {
      shared.locks().unlock(box);
    }
    return true;
  }

  private void mix(ParameterVector inbox, int from, float weight) {
    int count = Math.min(own.length, parameters.limit() - from);
    inbox.copyTo(from, received, 0, count);
    // A weight of 1 copies, which is exact and also replaces a NaN.
    if (weight < 1) {
      parameters.get(from, own, 0, count);
      for (int i = 0; i < count; i++) {
        received[i] = own[i] + weight * (received[i] - own[i]);
      }
    }
    parameters.put(from, received, 0, count);
    shared.parameters().copyFrom(from, received, 0, count);
  }
}

package dev.starling.checkpoint;

import java.io.IOException;

/** A checkpoint is corrupt, or has the wrong format version, run or learner. */
public final class DamagedCheckpointException extends IOException {
  private static final long serialVersionUID = 1;

  DamagedCheckpointException(String message) {
    super(message);
  }
}

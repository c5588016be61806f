package dev.starling.cluster.frames;

import io.aeron.logbuffer.FragmentHandler;
import org.agrona.MutableDirectBuffer;

/**
 * A hook that observes the memory address of each frame's parameters as they are sent and mixed, so
 * that a test can verify zero-copy transfer against the mappings of Aeron's log buffers. The
 * transfer benchmark counts and times frames with it. Called on the lane's thread.
 */
public interface FrameWatch {
  /** A no-op hook. */
  FrameWatch NONE = new FrameWatch() {};

  /** Called after outgoing parameters were written at {@code address}. */
  default void onWritten(long address, int bytes) {}

  /** Called before the parameters at {@code address} are mixed. */
  default void onMixed(long address, int bytes) {}

  /** Returns the buffer to write a frame to: {@code claimed}, unless a test interposes a copy. */
  default MutableDirectBuffer room(MutableDirectBuffer claimed) {
    return claimed;
  }

  /**
   * Returns the handler for Aeron's fragments: {@code receiver}, unless a test interposes a copy.
   */
  default FragmentHandler before(FragmentHandler receiver) {
    return receiver;
  }
}

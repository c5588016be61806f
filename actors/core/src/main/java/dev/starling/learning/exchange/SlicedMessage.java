package dev.starling.learning.exchange;

/**
 * The position in a request or reply of a {@link MachineExchange}. Such a message has the sender's
 * versions, and then one value for each parameter. The values start at any offset and wrap around
 * at the end of the model. Used by one thread.
 */
class SlicedMessage {
  final int parameters;
  int peer;
  long sequence;

  /** The offset of the first value. */
  int start;

  /** Values so far. */
  int done;

  SlicedMessage(int parameters) {
    this.parameters = parameters;
  }

  final void begin(int newPeer, long newSequence, int newStart) {
    peer = newPeer;
    sequence = newSequence;
    start = newStart;
    done = 0;
  }

  final int nextOffset() {
    return (int) (((long) start + done) % parameters);
  }

  /** Returns the number of values before the one at {@code offset}. */
  final int positionOf(int offset) {
    return Math.floorMod(offset - start, parameters);
  }

  final boolean isComplete() {
    return done == parameters;
  }
}

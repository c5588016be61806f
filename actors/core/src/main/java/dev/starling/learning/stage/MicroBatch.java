package dev.starling.learning.stage;

import dev.starling.params.ParameterVector;

/** One mini-batch on its way through a stage; used for pass after pass. Used by one thread. */
final class MicroBatch implements AutoCloseable {
  /**
   * What comes in, with the targets behind it; later the derivatives that go back, and the loss.
   */
  final ParameterVector inputs;

  /**
   * What goes out, with the targets behind it; later the derivatives that come back, and the loss.
   */
  final ParameterVector outputs;

  State state = State.FREE;
  long number;

  /** Of what is arriving, how much is there. */
  int received;

  /** Whether what is to leave waits for it. */
  boolean isLeaving;

  /** Whether it did not reach the next stage. */
  boolean isLost;

  /** The parameters of its pass forward; null while they are still the stage's own. */
  ParameterVector version;

  /** Updates of the stage before its pass forward. */
  long updatesBefore;

  long sinceNs;

  /** When a part of it came last, or else {@link #sinceNs}. */
  long heardNs;

  MicroBatch(int inputs, int outputs) {
    this.inputs = ParameterVector.allocate(inputs);
    this.outputs = ParameterVector.allocate(outputs);
  }

  void moveTo(State next, long nowNs) {
    state = next;
    received = 0;
    isLost = false;
    sinceNs = nowNs;
    heardNs = nowNs;
  }

  @Override
  public void close() {
    inputs.close();
    outputs.close();
  }

  /** Where it is. */
  enum State {
    FREE,
    /** Its inputs are on their way in. */
    ARRIVING,
    /** All inputs are there. */
    READY,
    /** It has gone forward, and its gradient is awaited. */
    AHEAD,
    /** Its gradient is there. */
    RETURNED,
    /** It has gone back, and what the stage before needs of it is leaving. */
    BACK
  }
}

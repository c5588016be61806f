package dev.starling.learning.stage;

import dev.starling.params.ParameterVector;

/** The buffers and state of one micro-batch in a pipeline stage. Reused; used by one thread. */
final class MicroBatch implements AutoCloseable {
  /** The input activations followed by the targets; later the input gradient and the loss. */
  final ParameterVector inputs;

  /** The output activations followed by the targets; later the output gradient and the loss. */
  final ParameterVector outputs;

  State state = State.FREE;
  long number;

  /** Number of values received so far of the incoming message. */
  int received;

  /** Whether the outgoing message is queued or being sent. */
  boolean isLeaving;

  /** Whether the send to the next stage failed. */
  boolean isLost;

  /** The stashed parameters of the forward pass; null while the stage's own are unchanged. */
  ParameterVector version;

  /** The stage's update count at the forward pass. */
  long updatesBefore;

  long sinceNs;

  /** Arrival time of the latest frame, or {@link #sinceNs} if none has arrived. */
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

  /** The progress of a micro-batch through the stage. */
  enum State {
    FREE,
    /** The inputs are being received. */
    ARRIVING,
    /** All inputs have arrived. */
    READY,
    /** The forward pass is done, and the gradient is awaited. */
    AHEAD,
    /** The gradient has arrived. */
    RETURNED,
    /** The backward pass is done, and the input gradient is being sent to the previous stage. */
    BACK
  }
}

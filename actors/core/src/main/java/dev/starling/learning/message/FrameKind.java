package dev.starling.learning.message;

/**
 * The type of a frame. A push consists of frames of the first two kinds. The kinds from REQUEST to
 * GONE are described here as {@code ExchangeProtocol} uses them; {@code RoundsProtocol} reuses some
 * of them, with a label in place of the ticket. The declaration order is not the wire encoding.
 */
public enum FrameKind {
  /** Versions of a push. */
  PUSH_VERSIONS(Payload.VERSIONS),
  /** Parameters of a push. */
  PUSH_PARAMETERS(Payload.PARAMETERS),
  /** Requests an exchange. Sequence: the initiator's exchange number. Value: 0. */
  REQUEST(Payload.VALUE),
  /** Accepts a request. Sequence: the request's. Value: the ticket, numbered by the responder. */
  GRANT(Payload.VALUE),
  /** Refuses a request because all slots are in use. Sequence: the request's. Value: 0. */
  REFUSAL(Payload.VALUE),
  /** The initiator's version vector. Sequence: the ticket, here and in all kinds up to GONE. */
  MODEL_VERSIONS(Payload.VERSIONS),
  /** The initiator's model. */
  MODEL_PARAMETERS(Payload.PARAMETERS),
  /** Announces that no more of the model is accepted. Value: the number of parameters accepted. */
  DIFFERENCE(Payload.VALUE),
  /** The responder's version vector from before the exchange. */
  DIFFERENCE_VERSIONS(Payload.VERSIONS),
  /** The difference that the responder added to its model and the initiator must subtract. */
  DIFFERENCE_PARAMETERS(Payload.PARAMETERS),
  /** Requests retransmission of the difference. Value: the index of the first missing parameter. */
  QUERY(Payload.VALUE),
  /** Acknowledges the difference and releases the ticket. Value: 0. */
  RECEIPT(Payload.VALUE),
  /** Reports that nothing was or will be applied under the ticket. Value: 0. */
  GONE(Payload.VALUE),
  /**
   * The scalar that accompanies a model in {@code AsyncProtocol}. Sequence: the message's. Value:
   * the bits of a non-negative float64.
   */
  NUMBER(Payload.VALUE),
  /**
   * A compressed model, as of {@code algorithm.compress.Compressor}, or an {@code
   * algorithm.Message}.
   */
  PACKED_MODEL(Payload.PARAMETERS),
  /**
   * The activations that a pipeline stage sends to the next; see {@code MicroBatchScheduler}.
   * Sequence: the micro-batch number, here and in PASS_GRADIENT.
   */
  PASS(Payload.PARAMETERS),
  /** The gradient of the loss with respect to those activations, followed by the loss. */
  PASS_GRADIENT(Payload.PARAMETERS),
  /**
   * Opens a push to another machine under a node's controller. Value: an encoded {@link
   * dev.starling.gossiprate.NodeDemand}. The host consumes this kind and the next two, and presents
   * them to its learners as an ordinary push.
   */
  NODE_DEMAND(Payload.VALUE),
  /** Versions of such a push. */
  NODE_VERSIONS(Payload.VERSIONS),
  /**
   * Parameters of such a push, encoded by {@link dev.starling.params.SliceQuantizer}. The offset
   * counts parameters, and the length 32-bit words.
   */
  NODE_PARAMETERS(Payload.PARAMETERS),
  /** Adam's second moment. Sequence: the bits of its bias correction 1 − β₂ᵗ, a float64. */
  SECOND_MOMENT(Payload.PARAMETERS),
  /**
   * Opens a request of a {@code MachineExchange} with the initiator's versions. Sequence: the
   * initiator's exchange number, here and in the following kinds.
   */
  EXCHANGE_VERSIONS(Payload.VERSIONS),
  /**
   * A slice of the initiator's model, encoded like {@link #NODE_PARAMETERS}. In place of the
   * integral term, the header has the move rate: 1/T of {@code DriftCorrection}.
   */
  EXCHANGE_PARAMETERS(Payload.PARAMETERS),
  /** Opens the reply with the responder's versions. */
  REPLY_VERSIONS(Payload.VERSIONS),
  /** A slice of the move that the responder has applied, with the move rate that both use. */
  REPLY_MOVE(Payload.PARAMETERS),
  /**
   * A slice of a move as float32, with the move rate, from a machine's delegate to its learners.
   * Source: the other machine's delegate.
   */
  MOVE(Payload.PARAMETERS),
  /** The versions of that delegate, after the last slice of the move. */
  MOVE_VERSIONS(Payload.VERSIONS);

  private final Payload payload;

  FrameKind(Payload payload) {
    this.payload = payload;
  }

  public Payload payload() {
    return payload;
  }

  /** The type of data that follows the header. */
  public enum Payload {
    /** Versions of consecutive columns, one int64 each. */
    VERSIONS(Long.BYTES),
    /** Consecutive parameters, one float32 each, or 32-bit words of a compressed model. */
    PARAMETERS(Float.BYTES),
    /** One int64. */
    VALUE(Long.BYTES);

    private final int elementBytes;

    Payload(int elementBytes) {
      this.elementBytes = elementBytes;
    }

    /** Returns the size in bytes of one version, parameter or value. */
    public int elementBytes() {
      return elementBytes;
    }
  }
}

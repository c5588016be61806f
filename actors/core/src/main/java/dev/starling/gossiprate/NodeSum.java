package dev.starling.gossiprate;

/** The quantities that {@link NodeMeasurements} sums over a period. */
public enum NodeSum {
  /** Configured updates that the learners made. */
  UPDATES,
  /** Time spent on mini-batches. */
  STEP_NS,
  /** Time spent on sending, mixing and quantizing. */
  GOSSIP_NS,
  /** All time of the threads, including idle time. */
  THREAD_NS,
  /** Models that learners have sent or mixed. */
  MODELS,
  /** Time in which a thread had a push waiting for the link. */
  BLOCKED_NS,
  /** Bytes handed to the link. */
  LINK_BYTES,
  /** Parameters quantized for the link. */
  ENCODED_VALUES,
  /** Time that this quantization took. */
  ENCODING_NS,
  /** Paired exchanges that this node started and that were answered completely. */
  EXCHANGES,
  /** The duration of those exchanges. */
  EXCHANGE_NS,
  /** For each of them, the time in which the link carries one model, without latency. */
  TRANSFER_NS,
  /** Other nodes' demands received. */
  DEMANDS
}

package dev.starling.cluster.aeron;

/**
 * The assignment of the streams from one node to another to Aeron logs, from most logs to fewest.
 */
enum LogLayout {
  /** Each pair of lanes has a log, so no sender waits for another. */
  PER_PAIR,
  /** Each receiving lane has a log, which the sending lanes share. */
  PER_LANE,
  /** All streams share one log, which one lane at a time reads; see {@link NodeInbox}. */
  PER_NODE;

  long logs(int sendingLanes, int receivingLanes) {
    return switch (this) {
      case PER_PAIR -> (long) sendingLanes * receivingLanes;
      case PER_LANE -> receivingLanes;
      case PER_NODE -> 1;
    };
  }

  /** Returns the index of a stream's log, below {@link #logs}. */
  int logOf(int sendingLane, int receivingLane, int sendingLanes) {
    return switch (this) {
      case PER_PAIR -> receivingLane * sendingLanes + sendingLane;
      case PER_LANE -> receivingLane;
      case PER_NODE -> 0;
    };
  }

  /** Returns the one of both layouts that has fewer logs. */
  LogLayout coarser(LogLayout other) {
    return compareTo(other) >= 0 ? this : other;
  }
}

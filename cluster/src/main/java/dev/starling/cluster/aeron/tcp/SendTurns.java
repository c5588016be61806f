package dev.starling.cluster.aeron.tcp;

/**
 * Lets the streams of one connection take turns while its socket is full. The driver offers one
 * packet of each stream per duty cycle, nearly always in the same order, so the first stream would
 * get all the room that becomes free. Instead, the stream that was refused first has the next turn.
 * Pure; used by one thread.
 */
final class SendTurns {
  private boolean isReserved;
  private int session;
  private boolean hasTried;

  /** Returns whether the stream with this session id may try to write now. */
  boolean mayTry(int trying) {
    return !isReserved || trying == session;
  }

  /** Records that the socket refused a stream that was allowed to try. */
  void onRefused(int refused) {
    isReserved = true;
    session = refused;
    hasTried = true;
  }

  /**
   * Ends a duty cycle. A stream that has not tried in it has nothing to send, and loses its turn.
   */
  void onCycle() {
    isReserved &= hasTried;
    hasTried = false;
  }

  /** Ends the current turn. */
  void reset() {
    isReserved = false;
  }
}

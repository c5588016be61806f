package dev.starling.cluster.probe;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.LinkProbe;
import dev.starling.cluster.aeron.LinkTransport;

/**
 * The result of a test of one transport in one direction.
 *
 * @param target the address to which the packets were sent
 * @param mtuBytes UDP payload of a full packet
 * @param bytesPerSecond the measured payload rate; 0 unless the path is open, and a run would use
 *     it
 */
public record DataPath(
    LinkTransport transport, HostPort target, State state, int mtuBytes, double bytesPerSecond) {
  /** How far the test got. */
  public enum State {
    OPEN,
    /** No packet arrived. */
    BLOCKED,
    /** Packets arrived, but the receiver's replies did not. */
    ONE_WAY,
    /** Small packets passed in both directions, but full ones did not: a path MTU black hole. */
    LARGE_PACKETS_LOST
  }

  public boolean isOpen() {
    return state == State.OPEN;
  }

  /** Combines the observations of the sender and the receiver. */
  static DataPath of(
      LinkTransport transport,
      HostPort target,
      int mtuBytes,
      boolean isAnswered,
      LinkProbe.Reception reception) {
    State state;
    if (reception.hasData()) {
      state = State.OPEN;
    } else if (isAnswered) {
      state = State.LARGE_PACKETS_LOST;
    } else {
      state = reception.hasSetup() ? State.ONE_WAY : State.BLOCKED;
    }
    return new DataPath(transport, target, state, mtuBytes, reception.bytesPerSecond());
  }
}

package dev.starling.cluster.probe;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.UdpProbe;

/**
 * The result of a UDP test in one direction.
 *
 * @param target the address to which the packets were sent
 * @param mtuBytes UDP payload of a full packet
 * @param bytesPerSecond the measured payload rate; 0 unless the path is open
 */
public record UdpPath(HostPort target, State state, int mtuBytes, double bytesPerSecond) {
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

  /** Combines the observations of the sender and the receiver. */
  static UdpPath of(
      HostPort target, int mtuBytes, boolean isAnswered, UdpProbe.Reception reception) {
    State state;
    if (reception.hasData()) {
      state = State.OPEN;
    } else if (isAnswered) {
      state = State.LARGE_PACKETS_LOST;
    } else {
      state = reception.hasSetup() ? State.ONE_WAY : State.BLOCKED;
    }
    return new UdpPath(target, state, mtuBytes, reception.bytesPerSecond());
  }
}

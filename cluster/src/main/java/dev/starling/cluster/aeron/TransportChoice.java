package dev.starling.cluster.aeron;

/** The transports that a node allows between itself and other machines. */
public enum TransportChoice {
  /** TCP, and UDP to a peer where TCP does not pass or is slower. */
  AUTO,
  TCP,
  UDP;

  /** Returns whether this choice allows {@link LinkTransport#TCP} or {@link LinkTransport#UDP}. */
  public boolean allows(LinkTransport transport) {
    return this == AUTO || (this == TCP) == (transport == LinkTransport.TCP);
  }
}

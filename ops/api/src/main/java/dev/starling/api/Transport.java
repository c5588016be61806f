package dev.starling.api;

import dev.starling.cluster.aeron.TransportChoice;

/** The protocol that carries models between machines. A link uses what both of its ends allow. */
public enum Transport {
  /** TCP, and UDP to a peer whose TCP data port cannot be reached. */
  AUTO,
  /** Only TCP. */
  TCP,
  /** Only UDP. */
  UDP;

  TransportChoice choice() {
    return TransportChoice.valueOf(name());
  }
}

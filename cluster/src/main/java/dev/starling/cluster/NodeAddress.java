package dev.starling.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;

/** Resolves actor references to the control-plane addresses of their nodes. */
public final class NodeAddress {
  private final Address self;

  public NodeAddress(Address self) {
    this.self = self;
  }

  public Address of(ActorRef<?> actor) {
    Address address = actor.path().address();
    return address.hasLocalScope() ? self : address;
  }

  /** Formats an address as {@code HOST:PORT}. */
  public static String text(Address address) {
    return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
  }
}

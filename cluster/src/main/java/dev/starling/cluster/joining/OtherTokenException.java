package dev.starling.cluster.joining;

import dev.starling.cluster.NodeException;

/** Thrown when the node at an address has another token than this process. */
public final class OtherTokenException extends NodeException {
  private static final long serialVersionUID = 1L;

  private final boolean claimsSameGroup;

  OtherTokenException(String message, boolean claimsSameGroup) {
    super(message, null);
    this.claimsSameGroup = claimsSameGroup;
  }

  /** Returns whether the node's certificate, which proves nothing, names this member's group. */
  public boolean claimsSameGroup() {
    return claimsSameGroup;
  }
}

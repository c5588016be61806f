package dev.starling.cluster;

/** Thrown when a node cannot start. The message is one line for the user, with a remedy. */
public class NodeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NodeException(String message) {
    super(message);
  }

  public NodeException(String message, Throwable cause) {
    super(message, cause);
  }
}

package dev.starling.data;

/** A data source name is not recognized, so no read was attempted. The message is one line. */
public final class UnknownDataException extends DataException {
  private static final long serialVersionUID = 1L;

  public UnknownDataException(String message) {
    super(message);
  }
}

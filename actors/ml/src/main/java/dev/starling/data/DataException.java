package dev.starling.data;

/**
 * Data that cannot be used, told in one line: what was read, what is wrong with it, and what would
 * be right. It is for people: a command line prints the message and no stack trace.
 *
 * <p>The message may quote the data, so a node does not send it to other machines. Attach a {@link
 * ShareableText} to tell a remote submitter what is wrong.
 */
public class DataException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public DataException(String message) {
    super(message);
  }

  public DataException(String message, Throwable cause) {
    super(message, cause);
  }
}

package dev.starling.data;

/**
 * Reports unusable data in one line: the input, what is wrong with it, and what would be right. The
 * message is for end users: the command line prints it without a stack trace.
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

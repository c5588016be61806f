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

  /**
   * Attaches the text for other machines, and returns this error; see {@link ShareableText#attach}.
   */
  public DataException sharing(String format, long... numbers) {
    return ShareableText.attach(this, format, numbers);
  }

  /**
   * Returns the error "input: reason", and shares the reason, which must be a constant without %.
   */
  public static DataException shared(String input, String reason) {
    return new DataException(input + ": " + reason).sharing(reason);
  }
}

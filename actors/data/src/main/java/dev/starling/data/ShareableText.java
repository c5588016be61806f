package dev.starling.data;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Gives an exception a second text, which a node may send to other machines.
 *
 * <p>An exception's message may quote cells, column names or lines of a file, so it stays in the
 * log of the node that read them. The shareable text says what kind of problem it is and what would
 * be right. It is built from a fixed format and whole numbers (positions and counts), so it cannot
 * quote a file. An exception without a shareable text travels as a reference into the log.
 *
 * <p>The text is attached as a suppressed exception. The exception thus keeps its type, which
 * decides the exit code, and exceptions of libraries can carry a text too.
 */
public final class ShareableText {
  private ShareableText() {}

  /**
   * Attaches a shareable text to {@code error}, replacing any earlier one.
   *
   * @param format a constant for {@link String#format}; must not be built from a file's content
   * @param numbers positions and counts; must not be values of cells
   * @return {@code error}
   */
  public static <T extends Throwable> T attach(T error, String format, long... numbers) {
    Object[] arguments = Arrays.stream(numbers).boxed().toArray();
    error.addSuppressed(new Attachment(String.format(Locale.ROOT, format, arguments)));
    return error;
  }

  /**
   * Puts the name of the input that was being read in front of the shareable text of {@code error}.
   *
   * @param input in words that the submitter of the run already has, such as a key and its value
   * @param advice a constant, used if {@code error} has no shareable text yet
   * @return {@code error}
   */
  public static <T extends Throwable> T attachInput(T error, String input, String advice) {
    error.addSuppressed(new Attachment(input + ": " + of(error).orElse(advice)));
    return error;
  }

  /** Returns the shareable text of {@code error}, or else that of its nearest cause with one. */
  public static Optional<String> of(Throwable error) {
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      Throwable[] suppressed = cause.getSuppressed();
      for (int i = suppressed.length - 1; i >= 0; i--) {
        if (suppressed[i] instanceof Attachment attachment) {
          return Optional.of(attachment.getMessage());
        }
      }
    }
    return Optional.empty();
  }

  /** Holds the text; never thrown. */
  private static final class Attachment extends Exception {
    private static final long serialVersionUID = 1L;

    Attachment(String text) {
      super(text, null, false, false);
    }
  }
}

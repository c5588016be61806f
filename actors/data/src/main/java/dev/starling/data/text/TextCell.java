package dev.starling.data.text;

/**
 * Formats untrusted text for a terminal table. The result has a bounded display width in any
 * script, and contains no line breaks or escape sequences. Stateless.
 */
public final class TextCell {
  private static final String CUT = "…";
  private static final int UNPRINTABLE = '\uFFFD';

  /**
   * The joiners are kept because Persian and Indic scripts need them; all other format characters
   * are dropped.
   */
  private static final int JOINER = '\u200D';

  private static final int NON_JOINER = '\u200C';

  /** Left-to-right mark, which stops right-to-left text from reordering what follows it. */
  private static final String LEFT_TO_RIGHT_MARK = "\u200E";

  /** Inclusive ranges of double-width code points: East Asian Wide and emoji. */
  private static final int[][] WIDE = {
    {0x1100, 0x115F},
    {0x231A, 0x231B},
    {0x23E9, 0x23EC},
    {0x2E80, 0x303E},
    {0x3041, 0xA4CF},
    {0xA960, 0xA97C},
    {0xAC00, 0xD7A3},
    {0xF900, 0xFAFF},
    {0xFE30, 0xFE6F},
    {0xFF00, 0xFF60},
    {0xFFE0, 0xFFE6},
    {0x1F300, 0x1F64F},
    {0x1F680, 0x1F6FF},
    {0x1F900, 0x1FAFF},
    {0x20000, 0x3FFFD},
  };

  private TextCell() {}

  /** Returns the display width of {@link #plain} text, in terminal columns. */
  public static int width(String text) {
    return text.codePoints().map(TextCell::widthOf).sum();
  }

  /** Returns the text as one line without control characters; unprintable characters become �. */
  public static String plain(String text) {
    StringBuilder plain = new StringBuilder();
    text.codePoints()
        .filter(point -> Character.getType(point) != Character.FORMAT || isJoining(point))
        .map(point -> isPrintable(point) ? point : UNPRINTABLE)
        .forEach(plain::appendCodePoint);
    return plain.toString();
  }

  /**
   * Sanitizes the text and truncates it with … to at most {@code columns}, which must be at least
   * 1.
   */
  public static String cut(String text, int columns) {
    String cut = shortened(plain(text), columns);
    return cut.codePoints().anyMatch(TextCell::isRightToLeft) ? cut + LEFT_TO_RIGHT_MARK : cut;
  }

  private static String shortened(String plain, int columns) {
    if (width(plain) <= columns) {
      return plain;
    }
    int end = 0;
    int taken = 1;
    while (taken + widthOf(plain.codePointAt(end)) <= columns) {
      taken += widthOf(plain.codePointAt(end));
      end += Character.charCount(plain.codePointAt(end));
    }
    return plain.substring(0, end) + CUT;
  }

  /** Left-aligns the text in exactly {@code columns} columns. */
  public static String left(String text, int columns) {
    String cut = cut(text, columns);
    return cut + " ".repeat(columns - width(cut));
  }

  /** Right-aligns the text in exactly {@code columns} columns. */
  public static String right(String text, int columns) {
    String cut = cut(text, columns);
    return " ".repeat(columns - width(cut)) + cut;
  }

  private static boolean isPrintable(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }

  private static boolean isRightToLeft(int point) {
    byte direction = Character.getDirectionality(point);
    return direction == Character.DIRECTIONALITY_RIGHT_TO_LEFT
        || direction == Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC;
  }

  private static boolean isJoining(int point) {
    return point == JOINER || point == NON_JOINER;
  }

  private static int widthOf(int point) {
    int type = Character.getType(point);
    if (type == Character.NON_SPACING_MARK
        || type == Character.ENCLOSING_MARK
        || type == Character.FORMAT) {
      return 0;
    }
    for (int[] range : WIDE) {
      if (point >= range[0] && point <= range[1]) {
        return 2;
      }
    }
    return 1;
  }
}

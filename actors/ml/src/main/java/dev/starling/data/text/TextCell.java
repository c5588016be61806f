package dev.starling.data.text;

/**
 * Text of anybody's in a table on a terminal: it takes so many columns and no more, whatever its
 * script, and can neither break the line nor speak to the terminal. Stateless.
 */
public final class TextCell {
  private static final String CUT = "…";
  private static final int UNPRINTABLE = '\uFFFD';

  /** Persian and Indic words are written with these; all other formatting is dropped. */
  private static final int JOINER = '\u200D';

  private static final int NON_JOINER = '\u200C';

  /** Keeps what follows a name that runs from right to left from being turned round with it. */
  private static final String TO_THE_RIGHT = "\u200E";

  /** First and last code points that take two columns: East Asian Wide, and pictures. */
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

  /** Columns that {@link #plain} text takes on a terminal. */
  public static int width(String text) {
    return text.codePoints().map(TextCell::widthOf).sum();
  }

  /** One line without any control: what cannot be printed is a � in it. */
  public static String plain(String text) {
    StringBuilder plain = new StringBuilder();
    text.codePoints()
        .filter(point -> Character.getType(point) != Character.FORMAT || isJoining(point))
        .map(point -> isPrintable(point) ? point : UNPRINTABLE)
        .forEach(plain::appendCodePoint);
    return plain.toString();
  }

  /** Plain text of at most {@code columns}, at least 1; one that is longer ends with a …. */
  public static String cut(String text, int columns) {
    String cut = shortened(plain(text), columns);
    return cut.codePoints().anyMatch(TextCell::runsToTheLeft) ? cut + TO_THE_RIGHT : cut;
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

  /** Of exactly {@code columns}, blanks after the text. */
  public static String left(String text, int columns) {
    String cut = cut(text, columns);
    return cut + " ".repeat(columns - width(cut));
  }

  /** Of exactly {@code columns}, blanks before the text. */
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

  private static boolean runsToTheLeft(int point) {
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

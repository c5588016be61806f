package dev.starling.data.text;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;

/**
 * The form in which cells and names are compared: trimmed, and with their accents composed.
 * Stateless.
 */
public final class NormalCell {
  private NormalCell() {}

  public static String of(String cell) {
    if (isNormal(cell.toCharArray(), 0, cell.length())) {
      return cell;
    }
    // UTF-8, in which blocks and models are stored, has no form for half of a surrogate pair.
    String text = new String(cell.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    text =
        text.chars().anyMatch(NormalCell::isAccent)
            ? Normalizer.normalize(text, Normalizer.Form.NFC)
            : text;
    int from = 0;
    int to = text.length();
    while (from < to && isBlank(text.charAt(from))) {
      from++;
    }
    while (from < to && isBlank(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  /** Returns true if {@link #of} is certain to leave a cell as it is. */
  public static boolean isNormal(char[] text, int from, int to) {
    for (int i = from; i < to; i++) {
      if (isAccent(text[i]) || Character.isSurrogate(text[i])) {
        return false;
      }
    }
    return from == to || !(isBlank(text[from]) || isBlank(text[to - 1]));
  }

  /** Some programs write é as two characters, and both forms must be the same category. */
  private static boolean isAccent(int c) {
    return c >= 0x300 && c <= 0x36F;
  }

  /** No-break spaces come from web pages, and NULs from fixed-width exports. */
  private static boolean isBlank(char c) {
    return c <= ' ' || c == '\u00A0';
  }
}

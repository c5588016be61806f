package dev.starling.data.frozen;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the code page in which a file has the names and categories of a stored schema. Earlier
 * releases chose among these code pages by rules of their own, rightly or wrongly. A schema does
 * not record the choice, but its spellings show it. Stateless.
 */
public final class FormerCodePages {
  /** The code pages that a release could choose. */
  public static final List<String> NAMES =
      List.of(
          ("windows-1252 windows-1250 windows-1254 windows-1251 windows-1253 windows-1255"
                  + " windows-31j x-windows-949 GB18030 Big5 Shift_JIS EUC-KR EUC-JP x-EUC-TW TIS-620"
                  + " ISO-8859-5 ISO-8859-7 ISO-8859-8 KOI8-R x-MacCyrillic IBM855 IBM866")
              .split(" "));

  /** Bounds the search; only lines with non-ASCII bytes count. */
  private static final int MAX_LINES = 10_000;

  private static final Pattern NON_ASCII = Pattern.compile("\\P{ASCII}");
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\p{ASCII}&&\\P{Alpha}]+");

  /** No code page has these bytes within a character. */
  private static final Pattern BETWEEN_CELLS = Pattern.compile("[,;\\s]");

  private FormerCodePages() {}

  /** Returns the code page that gives most of the spellings; {@code detected} wins a tie. */
  public static Charset matching(Stream<String> spellings, InputStream text, Charset detected)
      throws IOException {
    Set<String> wanted = words(spellings).collect(Collectors.toSet());
    if (wanted.isEmpty()) {
      return detected;
    }
    byte[] sample = sample(text);
    return Stream.concat(
            Stream.of(detected), NAMES.stream().filter(Charset::isSupported).map(Charset::forName))
        .map(charset -> Map.entry(charset, count(wanted, new String(sample, charset))))
        .max(Map.Entry.comparingByValue())
        .orElseThrow()
        .getKey();
  }

  private static byte[] sample(InputStream text) throws IOException {
    try {
      return new BufferedReader(new InputStreamReader(text, ISO_8859_1))
          .lines()
          .filter(NON_ASCII.asPredicate())
          .limit(MAX_LINES)
          .flatMap(BETWEEN_CELLS::splitAsStream)
          .filter(NON_ASCII.asPredicate())
          .distinct()
          .collect(Collectors.joining("\n"))
          .getBytes(ISO_8859_1);
    } catch (UncheckedIOException error) {
      throw error.getCause();
    }
  }

  private static long count(Set<String> wanted, String text) {
    return words(Stream.of(text)).filter(wanted::contains).distinct().count();
  }

  private static Stream<String> words(Stream<String> texts) {
    return texts.flatMap(BETWEEN_WORDS::splitAsStream).filter(NON_ASCII.asPredicate());
  }
}

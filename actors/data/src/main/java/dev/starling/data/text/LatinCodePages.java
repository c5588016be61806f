package dev.starling.data.text;

import java.nio.charset.Charset;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Recognizes windows-1250 and windows-1254, which juniversalchardet does not know. A text is in one
 * of them if its non-ASCII bytes stand within Latin words, and all of them are letters of one
 * language of that code page but of no single Western language. Used by one thread.
 */
final class LatinCodePages {
  /**
   * @param typical letters of which a text in this language has at least one
   */
  private record Language(String codePage, String letters, String typical) {
    Language(String codePage, String letters) {
      this(codePage, letters, letters);
    }
  }

  private static final String WESTERN = "windows-1252";
  private static final String CENTRAL = "windows-1250";

  /** Western languages come first, so that they win when several fit. */
  private static final List<Language> LANGUAGES =
      List.of(
          new Language(WESTERN, "äöüßé"), // German
          new Language(WESTERN, "àâæçéèêëîïôœùûüÿ"), // French
          new Language(WESTERN, "áéíñóúü"), // Spanish
          new Language(WESTERN, "àçéèíïóòúü"), // Catalan
          new Language(WESTERN, "áâãàçéêíóôõú", "ãàçêô"), // Portuguese
          new Language(WESTERN, "àèéìíîòóùú"), // Italian
          new Language(WESTERN, "åäæöøéèóòôüšž"), // Nordic languages and Finnish
          new Language(WESTERN, "áðéíóúýþæöø", "áéíóúæø"), // Icelandic and Faroese
          new Language(WESTERN, "äöõüšž"), // Estonian
          new Language(CENTRAL, "ąćęłńóśźż"), // Polish
          new Language(CENTRAL, "áčďéěíňóřšťúůýž"), // Czech
          new Language(CENTRAL, "áäčďéíĺľňóôŕšťúýž"), // Slovak
          new Language(CENTRAL, "áéíóöőúüű"), // Hungarian
          new Language(CENTRAL, "čćđšž"), // Croatian and Slovene
          new Language(CENTRAL, "ăâîşţ"), // Romanian
          new Language("windows-1254", "çğıİöşüâî")); // Turkish

  /** Symbols that are the same in all three code pages. */
  private static final String SYMBOLS = "€°§µ±«»„“”‘’–—…©®·\u00A0";

  /** Fewer different letters are more likely a mix of Western names. */
  private static final int MIN_LETTERS = 3;

  private final BitSet seen = new BitSet();
  private long nonAscii;
  private long inLatinWords;

  void add(byte[] chunk, int count) {
    for (int i = 0; i < count; i++) {
      if (chunk[i] < 0) {
        seen.set(chunk[i] & 0xFF);
        nonAscii++;
        boolean isInWord =
            (i > 0 && isLetter(chunk[i - 1])) || (i + 1 < count && isLetter(chunk[i + 1]));
        inLatinWords += isInWord ? 1 : 0;
      }
    }
  }

  private static boolean isLetter(byte b) {
    return b > 0 && Character.isLetter(b);
  }

  /** Returns the code page of the bytes added so far; empty if it is Western or not Latin. */
  Optional<Charset> codePage() {
    if (2 * inLatinWords <= nonAscii || seen.cardinality() < MIN_LETTERS) {
      return Optional.empty();
    }
    return LANGUAGES.stream()
        .filter(this::fits)
        .findFirst()
        .map(Language::codePage)
        .filter(name -> !name.equals(WESTERN))
        .map(Charset::forName);
  }

  private boolean fits(Language language) {
    String allowed = inBothCases(language.letters()) + SYMBOLS;
    Charset charset = Charset.forName(language.codePage());
    List<String> found =
        seen.stream().mapToObj(b -> new String(new byte[] {(byte) b}, charset)).toList();
    return found.stream().allMatch(allowed::contains)
        && found.stream().anyMatch(inBothCases(language.typical())::contains);
  }

  private static String inBothCases(String letters) {
    return letters + letters.toUpperCase(Locale.ROOT);
  }
}

package dev.starling.data.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.mozilla.universalchardet.UniversalDetector;

/**
 * Tells a text's character encoding. Unicode shows in the structure of the bytes, and only a code
 * page has to be estimated, which juniversalchardet does. Stateless.
 */
final class Encodings {
  /** The bytes at the start of a text that show whether it is UTF-16. */
  static final int START_BYTES = 512;

  private static final int CHUNK_BYTES = 1 << 16;

  /** The detector names the standards, but Windows writes these supersets of them. */
  private static final Map<String, String> SUPERSETS =
      Map.of("SHIFT_JIS", "windows-31j", "EUC-KR", "x-windows-949");

  private Encodings() {}

  /** Recognizes UTF-16 by its byte order mark, or by the zero byte of each ASCII character. */
  static Optional<Charset> utf16(byte[] start) {
    int mark = start.length < 2 ? 0 : (start[0] & 0xFF) << Byte.SIZE | (start[1] & 0xFF);
    if (mark == 0xFEFF || (mark != 0xFFFE && hasZeros(start, 0))) {
      return Optional.of(StandardCharsets.UTF_16BE);
    }
    return mark == 0xFFFE || hasZeros(start, 1)
        ? Optional.of(StandardCharsets.UTF_16LE)
        : Optional.empty();
  }

  private static boolean hasZeros(byte[] start, int parity) {
    return IntStream.range(0, start.length).filter(i -> i % 2 == parity && start[i] == 0).count()
        > start.length / 4;
  }

  /** Reads a stream up to its end, or to the first byte that is not valid UTF-8. */
  static boolean isUtf8(InputStream in) throws IOException {
    try {
      new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder())
          .transferTo(Writer.nullWriter());
      return true;
    } catch (CharacterCodingException invalid) {
      return false;
    }
  }

  /** Reads a stream to its end, and returns its likeliest code page; windows-1252 by default. */
  static Charset codePage(InputStream in) throws IOException {
    UniversalDetector detector = new UniversalDetector();
    for (byte[] chunk = in.readNBytes(CHUNK_BYTES);
        chunk.length > 0;
        chunk = in.readNBytes(CHUNK_BYTES)) {
      // The detector tells scripts apart. It would take the few umlauts of a table for Greek.
      if (!detector.isDone() && hasNonLatinWord(chunk)) {
        detector.handleData(chunk);
      }
    }
    detector.dataEnd();
    return Charset.forName(
        Optional.ofNullable(detector.getDetectedCharset())
            .filter(name -> Charset.isSupported(name) && !name.equals("UTF-8"))
            .map(name -> SUPERSETS.getOrDefault(name, name))
            .orElse("windows-1252"));
  }

  /** Returns whether a word starts with two non-ASCII bytes. */
  private static boolean hasNonLatinWord(byte[] chunk) {
    for (int i = 1; i < chunk.length; i++) {
      if ((chunk[i] & chunk[i - 1]) < 0
          && (i == 1 || (chunk[i - 2] >= 0 && !Character.isLetter(chunk[i - 2])))) {
        return true;
      }
    }
    return false;
  }
}

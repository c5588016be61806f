package dev.starling.data.text;

import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.mozilla.universalchardet.UniversalDetector;

/**
 * Detects a text's character encoding. In order: a byte order mark, UTF-16 by its zero bytes, UTF-8
 * if all bytes are valid, and otherwise the statistically most likely code page. No input is ever
 * replaced by U+FFFD.
 */
final class Encodings {
  private static final int CHUNK_BYTES = 1 << 16;

  /**
   * Sample size for detecting UTF-16 without a byte order mark, where most characters of a table
   * have one zero byte.
   */
  private static final int SAMPLE_BYTES = 512;

  private static final Charset WESTERN = Charset.forName("windows-1252");

  /** The detector names the standards, but Windows writes these supersets of them. */
  private static final Map<String, String> SUPERSETS =
      Map.of("Shift_JIS", "windows-31j", "EUC-KR", "x-windows-949");

  private Encodings() {}

  /** A detected encoding, and whether the detection is certain. */
  record Found(Charset charset, boolean isCertain) {}

  /** Detects the encoding of {@code in}, reading up to its end. The caller closes the stream. */
  static Found of(InputStream in, ReadingVersion reading) throws IOException {
    BufferedInputStream bytes = new BufferedInputStream(in, CHUNK_BYTES);
    bytes.mark(SAMPLE_BYTES + 1);
    byte[] sample = bytes.readNBytes(SAMPLE_BYTES);
    bytes.reset();
    Charset wide = wide(sample);
    return wide != null ? new Found(wide, true) : narrow(bytes, reading);
  }

  /** Returns the UTF-16 of a text that starts with {@code sample}; null for a narrow encoding. */
  static Charset wide(byte[] sample) {
    if (startsWith(sample, 0xFE, 0xFF)) {
      return StandardCharsets.UTF_16BE;
    }
    if (startsWith(sample, 0xFF, 0xFE)) {
      return StandardCharsets.UTF_16LE;
    }
    int evenZeros = 0;
    int oddZeros = 0;
    for (int i = 0; i < sample.length; i++) {
      if (sample[i] == 0) {
        evenZeros += 1 - i % 2;
        oddZeros += i % 2;
      }
    }
    if (Math.max(evenZeros, oddZeros) <= sample.length / 4) {
      return null;
    }
    return evenZeros > oddZeros ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
  }

  private static boolean startsWith(byte[] sample, int first, int second) {
    return sample.length >= 2 && (sample[0] & 0xFF) == first && (sample[1] & 0xFF) == second;
  }

  private static Found narrow(InputStream in, ReadingVersion reading) throws IOException {
    UniversalDetector detector = new UniversalDetector();
    Utf8Check utf8 = new Utf8Check();
    Letters letters = new Letters();
    LatinCodePages latin = new LatinCodePages();
    KoreanCodePage korean = new KoreanCodePage();
    byte[] chunk = new byte[CHUNK_BYTES];
    for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
      boolean isAscii = isAscii(chunk, count);
      utf8.add(chunk, count);
      if (!utf8.valid) {
        latin.add(chunk, count);
        korean.add(chunk, count);
      }
      if (!detector.isDone() && !isAscii) {
        detector.handleData(chunk, 0, count);
        letters.add(chunk, count);
      }
    }
    if (utf8.end()) {
      return new Found(StandardCharsets.UTF_8, true);
    }
    detector.dataEnd();
    Charset likely = known(detector.getDetectedCharset());
    boolean isMistaken = letters.areLatin() && !isMultiByte(likely);
    Charset guess = isMistaken ? WESTERN : likely;
    if (!reading.has(ReadingRule.MORE_CODE_PAGES)) {
      return new Found(guess, false);
    }
    String name = !isMultiByte(guess) && korean.isLikely() ? "EUC-KR" : guess.name();
    Charset superset = known(SUPERSETS.getOrDefault(name, name));
    return new Found(latin.codePage().orElse(superset), false);
  }

  /** Returns whether the charset is multi-byte, as East Asian ones are. */
  private static boolean isMultiByte(Charset charset) {
    return charset.newEncoder().maxBytesPerChar() > 1;
  }

  private static boolean isAscii(byte[] chunk, int count) {
    for (int i = 0; i < count; i++) {
      if (chunk[i] < 0) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the detected charset, or windows-1252 if it is unknown or UTF-8, which was already
   * ruled out.
   */
  private static Charset known(String name) {
    return name == null || !Charset.isSupported(name) || name.equals("UTF-8")
        ? WESTERN
        : Charset.forName(name);
  }

  /**
   * Counts what precedes each non-ASCII byte. In Greek and Cyrillic words it is another non-ASCII
   * byte; umlauts and accented letters follow ASCII letters. The detector misses this distinction
   * if it sees few such bytes.
   */
  private static final class Letters {
    private long afterNonAscii;
    private long afterAscii;

    void add(byte[] chunk, int count) {
      for (int i = 1; i < count; i++) {
        if (chunk[i] < 0) {
          afterNonAscii += chunk[i - 1] < 0 ? 1 : 0;
          afterAscii += chunk[i - 1] >= 'A' ? 1 : 0;
        }
      }
    }

    boolean areLatin() {
      return afterAscii > afterNonAscii;
    }
  }

  /** Validates UTF-8 incrementally, chunk by chunk. */
  private static final class Utf8Check {
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private final CharBuffer ignored = CharBuffer.allocate(CHUNK_BYTES + 4);
    private final ByteBuffer waiting = ByteBuffer.allocate(CHUNK_BYTES + 4);
    private boolean valid = true;

    void add(byte[] chunk, int count) {
      if (valid) {
        waiting.put(chunk, 0, count).flip();
        valid = !decoder.decode(waiting, ignored.clear(), false).isError();
        waiting.compact();
      }
    }

    boolean end() {
      return valid && !decoder.decode(waiting.flip(), ignored.clear(), true).isError();
    }
  }
}

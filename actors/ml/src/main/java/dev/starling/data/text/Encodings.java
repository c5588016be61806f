package dev.starling.data.text;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.mozilla.universalchardet.UniversalDetector;

/**
 * Finds out in which encoding a text is: by its byte order mark, as UTF-16 by its zeros, as UTF-8
 * where every byte fits, and else as the code page that its letters make likely. Nothing is ever
 * replaced by U+FFFD.
 */
final class Encodings {
  private static final int CHUNK_BYTES = 1 << 16;

  /** Bytes that tell UTF-16 without a mark: most characters of tables have a zero in one half. */
  private static final int SAMPLE_BYTES = 512;

  private static final Charset WESTERN = Charset.forName("windows-1252");

  private Encodings() {}

  /** An encoding, and whether the bytes leave no doubt about it. */
  record Found(Charset charset, boolean isCertain) {}

  /** Reads all of {@code in}, which the caller closes. */
  static Found of(InputStream in) throws IOException {
    BufferedInputStream bytes = new BufferedInputStream(in, CHUNK_BYTES);
    bytes.mark(SAMPLE_BYTES + 1);
    byte[] sample = bytes.readNBytes(SAMPLE_BYTES);
    bytes.reset();
    Charset wide = wide(sample);
    return wide != null ? new Found(wide, true) : narrow(bytes);
  }

  private static Charset wide(byte[] sample) {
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

  private static Found narrow(InputStream in) throws IOException {
    UniversalDetector detector = new UniversalDetector();
    Utf8Check utf8 = new Utf8Check();
    Letters letters = new Letters();
    byte[] chunk = new byte[CHUNK_BYTES];
    for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
      utf8.add(chunk, count);
      if (!detector.isDone() && !isAscii(chunk, count)) {
        detector.handleData(chunk, 0, count);
        letters.add(chunk, count);
      }
    }
    if (utf8.end()) {
      return new Found(StandardCharsets.UTF_8, true);
    }
    detector.dataEnd();
    Charset likely = known(detector.getDetectedCharset());
    boolean isMistaken = letters.areLatin() && !isForTwoBytes(likely);
    return new Found(isMistaken ? WESTERN : likely, false);
  }

  /** Whether letters may take two bytes, as those of Asia do. */
  private static boolean isForTwoBytes(Charset charset) {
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

  /** UTF-8 it is not, whatever the detector says. */
  private static Charset known(String name) {
    return name == null || !Charset.isSupported(name) || name.equals("UTF-8")
        ? WESTERN
        : Charset.forName(name);
  }

  /**
   * Which letters the bytes above 127 stand beside. In Greek and Cyrillic words they are among
   * themselves; umlauts and accents stand among letters of ASCII, which a detector that saw few of
   * them overlooks.
   */
  private static final class Letters {
    private long amongThemselves;
    private long amongAscii;

    void add(byte[] chunk, int count) {
      for (int i = 1; i < count; i++) {
        if (chunk[i] < 0) {
          amongThemselves += chunk[i - 1] < 0 ? 1 : 0;
          amongAscii += chunk[i - 1] >= 'A' ? 1 : 0;
        }
      }
    }

    boolean areLatin() {
      return amongAscii > amongThemselves;
    }
  }

  /** Whether bytes that come in pieces are UTF-8. */
  private static final class Utf8Check {
    private final CharsetDecoder decoder =
        StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT);
    private final CharBuffer ignored = CharBuffer.allocate(CHUNK_BYTES);
    private final ByteBuffer waiting = ByteBuffer.allocate(CHUNK_BYTES + 4);
    private boolean valid = true;

    void add(byte[] chunk, int count) {
      if (valid) {
        waiting.put(chunk, 0, count).flip();
        valid = !decode(false).isError();
        waiting.compact();
      }
    }

    boolean end() {
      if (valid) {
        waiting.flip();
        valid = !decode(true).isError();
      }
      return valid;
    }

    private CoderResult decode(boolean isLast) {
      CoderResult result;
      do {
        ignored.clear();
        result = decoder.decode(waiting, ignored, isLast);
      } while (result.isOverflow());
      return result;
    }
  }
}

package dev.starling.data.text;

import org.mozilla.universalchardet.UniversalDetector;

/**
 * Recognizes windows-949. juniversalchardet rules out Korean at the first syllable that Windows
 * added to EUC-KR, so this class shows it the text without them. Used by one thread.
 */
final class KoreanCodePage {
  /** Both bytes of a character of EUC-KR are at least this. */
  private static final int FIRST_EUC_BYTE = 0xA1;

  private final UniversalDetector detector = new UniversalDetector();

  /** The first byte of an incomplete character; 0 if there is none. */
  private int lead;

  private long kept;
  private long dropped;

  void add(byte[] chunk, int count) {
    byte[] euc = new byte[count + 1];
    int length = 0;
    for (int i = 0; i < count; i++) {
      int b = chunk[i] & 0xFF;
      if (lead == 0) {
        lead = chunk[i] < 0 ? b : 0;
        continue;
      }
      if (Math.min(lead, b) >= FIRST_EUC_BYTE) {
        euc[length++] = (byte) lead;
        euc[length++] = chunk[i];
        kept++;
      } else {
        dropped++;
      }
      lead = 0;
    }
    if (length > 0 && !detector.isDone()) {
      detector.handleData(euc, 0, length);
    }
  }

  /** Returns whether the text is EUC-KR but for a few characters. Call it once, at the end. */
  boolean isLikely() {
    detector.dataEnd();
    return kept > 4 * dropped && "EUC-KR".equals(detector.getDetectedCharset());
  }
}

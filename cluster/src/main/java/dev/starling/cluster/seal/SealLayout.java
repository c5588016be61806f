package dev.starling.cluster.seal;

import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;

/** The field offsets and the cipher of a sealed frame; the package comment shows the layout. */
final class SealLayout {
  static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

  /** The bytes "STS" and the version. Change the version with every change of the layout. */
  static final int PROTOCOL = 0x01535453;

  static final int PROTOCOL_OFFSET = 0;
  static final int STREAM_OFFSET = 4;
  static final int RUN_OFFSET = 8;
  static final int SENDER_OFFSET = 16;
  static final int NUMBER_OFFSET = 24;
  static final int HEADER_BYTES = 32;
  static final int TAG_BYTES = 16;

  private SealLayout() {}

  static Cipher newCipher() {
    try {
      return Cipher.getInstance("AES/GCM/NoPadding");
    } catch (GeneralSecurityException absent) {
      throw new IllegalStateException("every JDK has AES-GCM", absent);
    }
  }
}

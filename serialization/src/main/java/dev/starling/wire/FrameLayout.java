package dev.starling.wire;

import dev.starling.learning.message.FrameKind;
import java.nio.ByteOrder;
import java.util.EnumMap;
import java.util.Map;

/** Field offsets of a frame. The package documentation shows the layout. */
final class FrameLayout {
  static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

  /** The bytes "STR" and the version. Change the version with every change of the layout. */
  static final int PROTOCOL = 0x01525453;

  static final byte PLAIN = 1;
  static final short NO_FLAGS = 0;

  static final int PROTOCOL_OFFSET = 0;
  static final int KIND_OFFSET = 4;
  static final int ENCODING_OFFSET = 5;
  static final int FLAGS_OFFSET = 6;
  static final int RUN_OFFSET = 8;
  static final int SOURCE_OFFSET = 16;
  static final int TARGET_OFFSET = 20;
  static final int PUSH_SEQUENCE_OFFSET = 24;
  static final int SOURCE_VERSION_OFFSET = 32;
  static final int CAPACITY_INTEGRAL_OFFSET = 40;
  static final int OFFSET_OFFSET = 48;
  static final int LENGTH_OFFSET = 52;
  static final int HEADER_BYTES = 56;

  static {
    if (ByteOrder.nativeOrder() != ORDER) {
      throw new UnsupportedOperationException(
          "frames hold float32 as it lies in memory, little-endian; this machine is "
              + ByteOrder.nativeOrder());
    }
  }

  /** Indexed by wire code − 1. Never reassign a code; append new kinds. */
  private static final FrameKind[] KINDS = {
    FrameKind.PUSH_VERSIONS,
    FrameKind.PUSH_PARAMETERS,
    FrameKind.REQUEST,
    FrameKind.GRANT,
    FrameKind.REFUSAL,
    FrameKind.MODEL_VERSIONS,
    FrameKind.MODEL_PARAMETERS,
    FrameKind.DIFFERENCE,
    FrameKind.DIFFERENCE_VERSIONS,
    FrameKind.DIFFERENCE_PARAMETERS,
    FrameKind.QUERY,
    FrameKind.RECEIPT,
    FrameKind.GONE,
    FrameKind.NUMBER,
    FrameKind.PACKED_MODEL,
    FrameKind.PASS,
    FrameKind.PASS_GRADIENT,
    FrameKind.NODE_DEMAND,
    FrameKind.NODE_VERSIONS,
    FrameKind.NODE_PARAMETERS,
    FrameKind.SECOND_MOMENT,
    FrameKind.EXCHANGE_VERSIONS,
    FrameKind.EXCHANGE_PARAMETERS,
    FrameKind.REPLY_VERSIONS,
    FrameKind.REPLY_MOVE,
    FrameKind.MOVE,
    FrameKind.MOVE_VERSIONS
  };

  private static final Map<FrameKind, Byte> CODES = new EnumMap<>(FrameKind.class);

  static {
    for (int i = 0; i < KINDS.length; i++) {
      CODES.put(KINDS[i], (byte) (i + 1));
    }
  }

  private FrameLayout() {}

  /** Returns the kind for a wire code, or null if the code is unknown. */
  static FrameKind kindOf(byte code) {
    return code >= 1 && code <= KINDS.length ? KINDS[code - 1] : null;
  }

  static byte codeOf(FrameKind kind) {
    // Boxed bytes are cached, so this allocates nothing.
    return CODES.get(kind);
  }
}

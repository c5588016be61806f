package dev.starling.cluster.site;

import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/** Joins byte arrays into one, each after its length as a big-endian int. Stateless. */
final class Fields {
  private Fields() {}

  static byte[] join(byte[]... fields) {
    int bytes = Stream.of(fields).mapToInt(field -> Integer.BYTES + field.length).sum();
    ByteBuffer joined = ByteBuffer.allocate(bytes);
    for (byte[] field : fields) {
      joined.putInt(field.length).put(field);
    }
    return joined.array();
  }

  /**
   * Reverses {@link #join}.
   *
   * @throws RefusedException unless {@code joined} holds exactly {@code count} fields
   */
  static byte[][] split(byte[] joined, int count) {
    ByteBuffer rest = ByteBuffer.wrap(joined);
    byte[][] fields = new byte[count][];
    for (int i = 0; i < count; i++) {
      int length = rest.remaining() < Integer.BYTES ? -1 : rest.getInt();
      if (length < 0 || length > rest.remaining()) {
        throw malformed();
      }
      fields[i] = new byte[length];
      rest.get(fields[i]);
    }
    if (rest.hasRemaining()) {
      throw malformed();
    }
    return fields;
  }

  static RefusedException malformed() {
    return new RefusedException(PolicyRule.SIGNATURE, "the message is malformed");
  }
}

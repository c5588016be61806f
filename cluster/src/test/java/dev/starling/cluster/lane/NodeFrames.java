package dev.starling.cluster.lane;

import dev.starling.gossiprate.NodeDemand;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceQuantizer;
import dev.starling.random.RandomStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.agrona.UnsafeApi;

/** Rewrites the frames of a push as a controlled node sends them to another machine. */
final class NodeFrames {
  private NodeFrames() {}

  /** Returns the frames that replace {@code plain}, with a random demand or number of bits. */
  static List<byte[]> of(byte[] plain, RandomStream random) {
    if (RawFrame.carriesParameters(plain)) {
      return List.of(quantized(plain, Byte.SIZE << random.nextInt(3)));
    }
    byte[] versions = plain.clone();
    versions[RawFrame.KIND] = RawFrame.NODE_VERSIONS;
    if (RawFrame.offset(plain) > 0) {
      return List.of(versions);
    }
    byte[] demand = Arrays.copyOf(plain, RawFrame.HEADER_BYTES + Long.BYTES);
    demand[RawFrame.KIND] = RawFrame.NODE_DEMAND;
    RawFrame.numbers(demand)
        .putInt(RawFrame.LENGTH, 1)
        .putLong(RawFrame.HEADER_BYTES, new NodeDemand(1 + random.nextInt(4), 100, 0).encode());
    return List.of(demand, versions);
  }

  private static byte[] quantized(byte[] plain, int bits) {
    int count = RawFrame.length(plain);
    int words = SliceQuantizer.words(count, bits);
    byte[] frame = Arrays.copyOf(plain, RawFrame.HEADER_BYTES + words * Integer.BYTES);
    frame[RawFrame.KIND] = RawFrame.NODE_PARAMETERS;
    ByteBuffer numbers = RawFrame.numbers(frame).putInt(RawFrame.LENGTH, words);
    try (ParameterVector values = ParameterVector.allocate(count);
        ParameterVector encoded = ParameterVector.allocate(words)) {
      ByteBuffer source = RawFrame.numbers(plain);
      for (int i = 0; i < count; i++) {
        values.set(i, source.getFloat(RawFrame.HEADER_BYTES + i * Float.BYTES));
      }
      new SliceQuantizer()
          .encode(values, 0, count, bits, new ParameterView().wrap(encoded, 0, words));
      for (int at = 0; at < words * Integer.BYTES; at += Integer.BYTES) {
        numbers.putInt(RawFrame.HEADER_BYTES + at, UnsafeApi.getInt(encoded.address() + at));
      }
    }
    return frame;
  }
}

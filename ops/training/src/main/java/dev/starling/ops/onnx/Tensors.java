package dev.starling.ops.onnx;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import onnx.Onnx.AttributeProto;
import onnx.Onnx.AttributeProto.AttributeType;
import onnx.Onnx.TensorProto;
import onnx.Onnx.TensorProto.DataType;
import org.nd4j.shade.protobuf.ByteString;

/** Factories for ONNX constant tensors and node attributes. Stateless. */
final class Tensors {
  private Tensors() {}

  /** Returns a 1 × n tensor of doubles. */
  static TensorProto row(double... values) {
    ByteBuffer bytes = littleEndian(values.length, Double.BYTES);
    bytes.asDoubleBuffer().put(values);
    return raw(DataType.DOUBLE, bytes, 1, values.length);
  }

  /** Returns a 1 × n tensor of booleans. */
  static TensorProto row(boolean... values) {
    ByteBuffer bytes = littleEndian(values.length, Byte.BYTES);
    for (int i = 0; i < values.length; i++) {
      bytes.put(i, (byte) (values[i] ? 1 : 0));
    }
    return raw(DataType.BOOL, bytes, 1, values.length);
  }

  /** Returns the slice of θ that starts at {@code first} as a tensor of this shape. */
  static TensorProto slice(float[] theta, int first, int... shape) {
    int length = Arrays.stream(shape).reduce(1, Math::multiplyExact);
    ByteBuffer bytes = littleEndian(length, Float.BYTES);
    bytes.asFloatBuffer().put(theta, first, length);
    return raw(DataType.FLOAT, bytes, shape);
  }

  static TensorProto scalar(float value) {
    ByteBuffer bytes = littleEndian(1, Float.BYTES);
    bytes.putFloat(0, value);
    return raw(DataType.FLOAT, bytes);
  }

  /** Returns a 1-D float32 tensor. */
  static TensorProto list(float[] values) {
    ByteBuffer bytes = littleEndian(values.length, Float.BYTES);
    bytes.asFloatBuffer().put(values);
    return raw(DataType.FLOAT, bytes, values.length);
  }

  /** Returns a 1-D int64 tensor. */
  static TensorProto list(long... values) {
    ByteBuffer bytes = littleEndian(values.length, Long.BYTES);
    bytes.asLongBuffer().put(values);
    return raw(DataType.INT64, bytes, values.length);
  }

  /** Returns a 1-D string tensor. */
  static TensorProto list(List<String> words) {
    return TensorProto.newBuilder()
        .setDataType(DataType.STRING.getNumber())
        .addDims(words.size())
        .addAllStringData(words.stream().map(ByteString::copyFromUtf8).toList())
        .build();
  }

  static AttributeProto attribute(String name, long value) {
    return AttributeProto.newBuilder().setName(name).setType(AttributeType.INT).setI(value).build();
  }

  static AttributeProto attribute(String name, long[] values) {
    return AttributeProto.newBuilder()
        .setName(name)
        .setType(AttributeType.INTS)
        .addAllInts(Arrays.stream(values).boxed().toList())
        .build();
  }

  static AttributeProto attribute(String name, List<String> words) {
    return AttributeProto.newBuilder()
        .setName(name)
        .setType(AttributeType.STRINGS)
        .addAllStrings(words.stream().map(ByteString::copyFromUtf8).toList())
        .build();
  }

  private static ByteBuffer littleEndian(int values, int bytesEach) {
    return ByteBuffer.allocate(Math.multiplyExact(values, bytesEach))
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  private static TensorProto raw(DataType type, ByteBuffer bytes, int... shape) {
    TensorProto.Builder tensor =
        TensorProto.newBuilder()
            .setDataType(type.getNumber())
            .setRawData(ByteString.copyFrom(bytes));
    for (int dimension : shape) {
      tensor.addDims(dimension);
    }
    return tensor.build();
  }
}

package dev.starling.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.DefaultArraySerializers;
import com.esotericsoftware.kryo.serializers.ImmutableSerializer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Serializers of arrays, lists and text that check a length against the remaining input. Kryo's own
 * allocate whatever length the input claims. All are thread-safe.
 */
final class BoundedSerializers {
  /** The arrays and the string that {@link #registerWith} registers. */
  static final Set<Class<?>> PLAIN_TYPES =
      Set.of(byte[].class, int[].class, long[].class, float[].class, double[].class, String.class);

  private BoundedSerializers() {}

  /** Registers the arrays of primitives, lists and strings. */
  static void registerWith(Kryo kryo) {
    kryo.register(
        byte[].class, array(new DefaultArraySerializers.ByteArraySerializer(), Byte.BYTES));
    kryo.register(
        int[].class, array(new DefaultArraySerializers.IntArraySerializer(), Integer.BYTES));
    kryo.register(
        long[].class, array(new DefaultArraySerializers.LongArraySerializer(), Long.BYTES));
    kryo.register(
        float[].class, array(new DefaultArraySerializers.FloatArraySerializer(), Float.BYTES));
    kryo.register(
        double[].class, array(new DefaultArraySerializers.DoubleArraySerializer(), Double.BYTES));
    kryo.register(List.class, list());
    kryo.register(String.class, text(Function.identity(), Function.identity()));
  }

  /** Returns a serializer of values that travel as text in UTF-8. */
  static <T> Serializer<T> text(Function<T, String> format, Function<String, T> parser) {
    return new ImmutableSerializer<>() {
      @Override
      public void write(Kryo kryo, Output output, T value) {
        kryo.writeObject(output, format.apply(value).getBytes(StandardCharsets.UTF_8));
      }

      @Override
      public T read(Kryo kryo, Input input, Class<? extends T> type) {
        return parser.apply(
            new String(kryo.readObject(input, byte[].class), StandardCharsets.UTF_8));
      }
    };
  }

  private static <A> Serializer<A> array(Serializer<A> unbounded, int elementBytes) {
    return new ImmutableSerializer<>() {
      @Override
      public void write(Kryo kryo, Output output, A array) {
        unbounded.write(kryo, output, array);
      }

      @Override
      public A read(Kryo kryo, Input input, Class<? extends A> type) {
        int start = input.position();
        // Kryo writes the length plus 1, and 0 for null.
        requireRemaining(input, input.readVarInt(true) - 1, elementBytes);
        input.setPosition(start);
        return unbounded.read(kryo, input, type);
      }
    };
  }

  private static Serializer<List<?>> list() {
    return new ImmutableSerializer<>() {
      @Override
      public void write(Kryo kryo, Output output, List<?> list) {
        output.writeVarInt(list.size(), true);
        list.forEach(element -> kryo.writeClassAndObject(output, element));
      }

      @Override
      public List<?> read(Kryo kryo, Input input, Class<? extends List<?>> type) {
        Object[] elements = new Object[requireRemaining(input, input.readVarInt(true), 1)];
        for (int i = 0; i < elements.length; i++) {
          elements[i] = kryo.readClassAndObject(input);
        }
        return List.of(elements);
      }
    };
  }

  /**
   * Returns {@code length} if the remaining bytes can hold that many elements.
   *
   * @param elementBytes minimum encoded size of an element, at least 1
   */
  private static int requireRemaining(Input input, int length, int elementBytes) {
    int remainingBytes = input.limit() - input.position();
    if (length < 0 || (long) length * elementBytes > remainingBytes) {
      throw new MalformedMessageException(
          "a length of %d at %d bytes or more each, with %d bytes left"
              .formatted(length, elementBytes, remainingBytes));
    }
    return length;
  }
}

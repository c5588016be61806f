package dev.starling.algorithm;

import dev.starling.check.Check;
import dev.starling.params.ParameterVector;
import dev.starling.params.WordBuffer;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.nio.IntBuffer;
import java.nio.LongBuffer;
import java.nio.ShortBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A message of named arrays, which may be smaller or larger than the model. On a link it costs the
 * bytes of its arrays, and a header of about 12 bytes for each. A received message is valid only
 * during the call that passes it. Used by one thread.
 *
 * <p>The encoding is little-endian, and shared with {@code starling_worker/messages.py}: the length
 * in 32-bit words and the number of arrays, as int32; then for each array one byte each for its
 * kind, the size of an element, its rank and the length of its name, followed by the name in UTF-8,
 * the dimensions as int32, and the elements; and zeros up to a whole word.
 *
 * <p><b>Experimental:</b> may change between releases.
 */
public final class Message {
  /** The largest encoded message: 1 GiB. */
  public static final int MAX_BYTES = WordBuffer.MAX_WORDS * Integer.BYTES;

  private static final int HEADER_BYTES = 2 * Integer.BYTES;
  private static final int MAX_NAME_BYTES = 255;
  private static final int MAX_RANK = 32;

  /** NumPy's codes for a kind and a size; h2 is bfloat16. */
  private static final Set<String> TYPES =
      Set.of(
          "b1", "i1", "i2", "i4", "i8", "u1", "u2", "u4", "u8", "h2", "f2", "f4", "f8", "c8",
          "c16");

  private final Map<String, Array> arrays = new LinkedHashMap<>();
  private long bytes = HEADER_BYTES;

  private record Array(char kind, int elementBytes, List<Integer> shape, ByteBuffer elements) {
    String type() {
      return kind + Integer.toString(elementBytes);
    }
  }

  /** Adds a copy of a vector, as float32. */
  public Message put(String name, ParameterVector values) {
    return put(name, values.toArray());
  }

  /**
   * Adds a copy of an array, as do the other {@code put} methods.
   *
   * @param name new in this message, of at most 255 bytes
   * @param shape none for one dimension
   * @throws IllegalArgumentException also if the message would exceed {@link #MAX_BYTES}
   */
  public Message put(String name, float[] values, int... shape) {
    add(name, 'f', Float.BYTES, values.length, shape).asFloatBuffer().put(values);
    return this;
  }

  public Message put(String name, double[] values, int... shape) {
    add(name, 'f', Double.BYTES, values.length, shape).asDoubleBuffer().put(values);
    return this;
  }

  public Message put(String name, byte[] values, int... shape) {
    add(name, 'i', Byte.BYTES, values.length, shape).put(0, values);
    return this;
  }

  public Message put(String name, short[] values, int... shape) {
    add(name, 'i', Short.BYTES, values.length, shape).asShortBuffer().put(values);
    return this;
  }

  public Message put(String name, int[] values, int... shape) {
    add(name, 'i', Integer.BYTES, values.length, shape).asIntBuffer().put(values);
    return this;
  }

  public Message put(String name, long[] values, int... shape) {
    add(name, 'i', Long.BYTES, values.length, shape).asLongBuffer().put(values);
    return this;
  }

  /** Returns the names of the arrays, in the order in which they were added. */
  public Set<String> names() {
    return Collections.unmodifiableSet(arrays.keySet());
  }

  public List<Integer> shape(String name) {
    return array(name).shape;
  }

  /**
   * Returns a copy of an array's elements, as do the methods for the other types.
   *
   * @throws IllegalArgumentException if the array is missing, or of another type
   */
  public float[] floats(String name) {
    FloatBuffer elements = elements(name, "f4").asFloatBuffer();
    float[] values = new float[elements.remaining()];
    elements.get(values);
    return values;
  }

  public double[] doubles(String name) {
    DoubleBuffer elements = elements(name, "f8").asDoubleBuffer();
    double[] values = new double[elements.remaining()];
    elements.get(values);
    return values;
  }

  public byte[] bytes(String name) {
    ByteBuffer elements = elements(name, "i1");
    byte[] values = new byte[elements.remaining()];
    elements.get(0, values);
    return values;
  }

  public short[] shorts(String name) {
    ShortBuffer elements = elements(name, "i2").asShortBuffer();
    short[] values = new short[elements.remaining()];
    elements.get(values);
    return values;
  }

  public int[] ints(String name) {
    IntBuffer elements = elements(name, "i4").asIntBuffer();
    int[] values = new int[elements.remaining()];
    elements.get(values);
    return values;
  }

  public long[] longs(String name) {
    LongBuffer elements = elements(name, "i8").asLongBuffer();
    long[] values = new long[elements.remaining()];
    elements.get(values);
    return values;
  }

  /** Returns the length of the encoding in 32-bit words. */
  public int words() {
    return (int) Math.ceilDiv(bytes, Integer.BYTES);
  }

  /** Writes the encoding at the position of {@code target}, and moves that behind it. */
  public void encode(ByteBuffer target) {
    ByteBuffer out = take(target, words() * Integer.BYTES).putInt(words()).putInt(arrays.size());
    arrays.forEach((name, array) -> {
      byte[] text = name.getBytes(StandardCharsets.UTF_8);
      out.put((byte) array.kind).put((byte) array.elementBytes);
      out.put((byte) array.shape.size()).put((byte) text.length).put(text);
      array.shape.forEach(out::putInt);
      out.put(array.elements.duplicate());
    });
    out.put(new byte[out.remaining()]);
  }

  /**
   * Returns the message whose encoding fills the rest of {@code source}, and which refers to that
   * memory.
   *
   * @throws IllegalArgumentException if the bytes are no message
   */
  public static Message decode(ByteBuffer source) {
    ByteBuffer in = source.slice().order(ByteOrder.LITTLE_ENDIAN);
    Message message = new Message();
    try {
      int words = in.getInt();
      for (int left = in.getInt(); left > 0; left--) {
        message.readArray(in);
      }
      Check.argument(
          words == message.words() && in.capacity() == words * Integer.BYTES,
          "a message has the wrong length");
    } catch (BufferUnderflowException | IndexOutOfBoundsException | ArithmeticException cut) {
      throw new IllegalArgumentException("a message ends within an array", cut);
    }
    return message;
  }

  private void readArray(ByteBuffer in) {
    char kind = (char) in.get();
    int elementBytes = in.get();
    int[] shape = new int[Byte.toUnsignedInt(in.get())];
    byte[] name = new byte[Byte.toUnsignedInt(in.get())];
    in.get(name);
    Arrays.setAll(shape, _ -> in.getInt());
    int length = Math.multiplyExact(elementBytes, elementsOf(shape));
    add(
        new String(name, StandardCharsets.UTF_8),
        new Array(kind, elementBytes, boxed(shape), take(in, length)));
  }

  private ByteBuffer add(String name, char kind, int elementBytes, int count, int[] given) {
    int[] shape = given.length == 0 ? new int[] {count} : given;
    Check.argument(
        elementsOf(shape) == count,
        "the array %s has %s elements, but the shape %s",
        name,
        count,
        boxed(shape));
    requireRoom((long) count * elementBytes);
    ByteBuffer elements = ByteBuffer.allocate(count * elementBytes).order(ByteOrder.LITTLE_ENDIAN);
    add(name, new Array(kind, elementBytes, boxed(shape), elements));
    return elements;
  }

  private void add(String name, Array array) {
    int nameBytes = name.getBytes(StandardCharsets.UTF_8).length;
    Check.argument(
        nameBytes <= MAX_NAME_BYTES && !arrays.containsKey(name),
        "each array of a message needs its own name of at most 255 bytes, unlike %s",
        name);
    Check.argument(
        TYPES.contains(array.type()) && array.shape.size() <= MAX_RANK,
        "the array %s has an unknown type, or more than 32 dimensions",
        name);
    long added = (1L + array.shape.size()) * Integer.BYTES + nameBytes + array.elements.capacity();
    requireRoom(added);
    bytes += added;
    arrays.put(name, array);
  }

  private void requireRoom(long added) {
    Check.argument(
        bytes + added <= MAX_BYTES, "a message may have 1 GiB, not %s bytes", bytes + added);
  }

  private Array array(String name) {
    Check.argument(arrays.containsKey(name), "the message has %s, but no array %s", names(), name);
    return arrays.get(name);
  }

  private ByteBuffer elements(String name, String type) {
    Array array = array(name);
    Check.argument(
        array.type().equals(type),
        "the array %s has the type %s, not %s",
        name,
        array.type(),
        type);
    return array.elements;
  }

  private static int elementsOf(int[] shape) {
    Check.argument(Arrays.stream(shape).allMatch(size -> size >= 0), "a dimension is negative");
    return Arrays.stream(shape).reduce(1, Math::multiplyExact);
  }

  private static List<Integer> boxed(int[] shape) {
    return Arrays.stream(shape).boxed().toList();
  }

  /** Returns the next bytes as a little-endian buffer, and skips them. */
  private static ByteBuffer take(ByteBuffer from, int length) {
    ByteBuffer part = from.slice(from.position(), length).order(ByteOrder.LITTLE_ENDIAN);
    from.position(from.position() + length);
    return part;
  }
}

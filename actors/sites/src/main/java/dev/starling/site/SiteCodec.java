package dev.starling.site;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.starling.data.ShareableText;
import dev.starling.federation.AddedKey;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Encodes the messages and the stored state of sites. A message is its record's simple name, a
 * space, and the record as JSON; the values of a push follow a line feed as raw bytes. Arrays of
 * floats are Base64 of big-endian float32. A reader ignores unknown keys, so a later build can add
 * an {@link AddedKey} without raising {@link #PROTOCOL}. A new kind of message or a new enum
 * constant needs a new protocol, because a reader hangs up on either. Stateless.
 */
public final class SiteCodec {
  /** Sites and submitters work together if they have the same number, whatever their versions. */
  public static final int PROTOCOL = 2;

  /** Holds a ticket with the largest model and a schema of a megabyte. */
  public static final int MAX_MESSAGE_BYTES = 8 << 20;

  private static final byte[] NO_BYTES = {};
  private static final Map<String, Class<?>> TYPES =
      records(SiteMessage.class)
          .distinct()
          .collect(Collectors.toUnmodifiableMap(Class::getSimpleName, type -> type));
  private static final JsonMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .changeDefaultVisibility(visible -> visible.withIsGetterVisibility(Visibility.NONE))
          .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          // Also rejects an absent key.
          .changeDefaultNullHandling(_ -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
          .addModule(
              new SimpleModule()
                  .addSerializer(float[].class, new FloatsWriter())
                  .addDeserializer(float[].class, new FloatsReader()))
          .build();

  private SiteCodec() {}

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(SiteCodec::records);
  }

  /**
   * Returns a message's bytes.
   *
   * @throws IllegalArgumentException if they exceed {@link #MAX_MESSAGE_BYTES}
   */
  public static byte[] encode(SiteMessage message) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes((message.getClass().getSimpleName() + " ").getBytes(StandardCharsets.UTF_8));
    if (message instanceof RunMessage.Push push) {
      bytes.writeBytes(write(push.withValues(NO_BYTES)));
      bytes.write('\n');
      bytes.writeBytes(push.values());
    } else {
      bytes.writeBytes(write(message));
    }
    if (bytes.size() > MAX_MESSAGE_BYTES) {
      String text =
          "a message between sites may have %d bytes: use fewer columns or a smaller model";
      throw ShareableText.attach(
          new IllegalArgumentException(text.formatted(MAX_MESSAGE_BYTES)), text, MAX_MESSAGE_BYTES);
    }
    return bytes.toByteArray();
  }

  /**
   * Reverses {@link #encode}.
   *
   * @throws IllegalArgumentException if the bytes are no message
   */
  public static SiteMessage decode(byte[] bytes) {
    int space = indexOf(' ', bytes);
    int end = indexOf('\n', bytes);
    Class<?> type = TYPES.get(new String(bytes, 0, space, StandardCharsets.UTF_8));
    if (type == null || space == bytes.length) {
      throw new IllegalArgumentException("the message is of an unknown kind");
    }
    SiteMessage message = (SiteMessage) read(Arrays.copyOfRange(bytes, space, end), type);
    return message instanceof RunMessage.Push push && end < bytes.length
        ? push.withValues(Arrays.copyOfRange(bytes, end + 1, bytes.length))
        : message;
  }

  private static int indexOf(char wanted, byte[] bytes) {
    int index = 0;
    while (index < bytes.length && bytes[index] != wanted) {
      index++;
    }
    return index;
  }

  /** Returns a record as one line of JSON. */
  public static byte[] write(Object value) {
    return JSON.writeValueAsBytes(value);
  }

  /**
   * Reverses {@link #write}.
   *
   * @throws IllegalArgumentException if the bytes are no such record
   */
  public static <T> T read(byte[] json, Class<T> type) {
    String problem = "malformed " + type.getSimpleName();
    try {
      return Optional.ofNullable(JSON.readValue(json, type))
          .orElseThrow(() -> new IllegalArgumentException(problem));
    } catch (JacksonException malformed) {
      throw new IllegalArgumentException(problem, malformed);
    }
  }

  private static final class FloatsWriter extends ValueSerializer<float[]> {
    @Override
    public void serialize(float[] values, JsonGenerator json, SerializationContext unused) {
      ByteBuffer bytes = ByteBuffer.allocate(values.length * Float.BYTES);
      bytes.asFloatBuffer().put(values);
      json.writeBinary(bytes.array());
    }
  }

  private static final class FloatsReader extends ValueDeserializer<float[]> {
    @Override
    public float[] deserialize(JsonParser json, DeserializationContext unused) {
      FloatBuffer floats = ByteBuffer.wrap(json.getBinaryValue()).asFloatBuffer();
      float[] values = new float[floats.remaining()];
      floats.get(values);
      return values;
    }
  }
}

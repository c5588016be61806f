package dev.starling.kryo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A hash of the message schema: two builds with the same fingerprint can read each other's
 * messages. It covers ids, the names and types of components, and enum constants. Stateless.
 */
public final class MessageFingerprint {
  private MessageFingerprint() {}

  /** Returns the fingerprint of all messages of these modules as 8 hexadecimal digits. */
  public static String of(KryoRegistrations... modules) {
    Registry registry = new Registry(new ActorRefs(null));
    for (KryoRegistrations module : modules) {
      module.register(registry);
    }
    registry.seal();
    CRC32C sum = new CRC32C();
    sum.update(registry.typesById().toString().getBytes(UTF_8));
    registry.types().forEach(type -> sum.update((shape(type) + "\n").getBytes(UTF_8)));
    return String.format(Locale.ROOT, "%08x", sum.getValue());
  }

  private static String shape(Class<?> type) {
    Stream<String> parts = Stream.empty();
    if (type.isEnum()) {
      parts = Arrays.stream(type.getEnumConstants()).map(constant -> ((Enum<?>) constant).name());
    } else if (type.isRecord()) {
      parts =
          Arrays.stream(type.getRecordComponents())
              .map(
                  component ->
                      component.getGenericType().getTypeName() + " " + component.getName());
    }
    return type.getName() + parts.toList();
  }
}

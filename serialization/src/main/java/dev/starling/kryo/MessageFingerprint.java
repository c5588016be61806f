package dev.starling.kryo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A hash of the message schema: two builds with the same fingerprint can read each other's
 * messages. It covers the names of types, the names and types of components, and enum constants.
 * Stateless.
 */
public final class MessageFingerprint {
  private MessageFingerprint() {}

  /** Returns the fingerprint of all messages of a module as 8 hexadecimal digits. */
  public static String of(KryoRegistrations module) {
    Registry registry = new Registry(module.messages());
    CRC32C sum = new CRC32C();

    registry.types().forEach(type -> sum.update((shape(type) + "\n").getBytes(UTF_8)));
    return String.format(Locale.ROOT, "%08x", sum.getValue());
  }

  private static String shape(Class<?> type) {
    Stream<String> parts =
        type.isEnum()
            ? Arrays.stream(type.getEnumConstants()).map(constant -> ((Enum<?>) constant).name())
            : Arrays.stream(type.getRecordComponents())
                .map(component ->
                    component.getGenericType().getTypeName() + " " + component.getName());
    return type.getName() + parts.toList();
  }
}

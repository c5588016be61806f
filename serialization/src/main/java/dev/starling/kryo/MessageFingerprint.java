package dev.starling.kryo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * A hash of the message schema: two builds with the same fingerprint can read each other's
 * messages. It covers ids, the order and types of components, and enum constants. Names of records
 * and components are not serialized and may change. Stateless.
 */
public final class MessageFingerprint {
  private MessageFingerprint() {}

  /** Returns the fingerprint of all messages of these modules as 8 hexadecimal digits. */
  public static String of(KryoRegistrations... modules) {
    Registry registry = new Registry(new FieldCodecs(new ActorRefs(null)));
    for (KryoRegistrations module : modules) {
      module.register(registry);
    }
    registry.seal();
    Map<Integer, Class<?>> types = new TreeMap<>(registry.typesById());
    Map<Class<?>, Integer> ids =
        types.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
    CRC32C sum = new CRC32C();
    types.forEach((id, type) -> sum.update((id + ":" + shape(type, ids) + "\n").getBytes(UTF_8)));
    return String.format(Locale.ROOT, "%08x", sum.getValue());
  }

  private static String shape(Class<?> type, Map<Class<?>, Integer> ids) {
    return type.isEnum()
        ? constants(type)
        : Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getGenericType)
            .map(component -> name(component, ids))
            .collect(Collectors.joining(","));
  }

  private static String name(Type type, Map<Class<?>, Integer> ids) {
    if (type instanceof ParameterizedType list) {
      return name(list.getRawType(), ids)
          + Arrays.stream(list.getActualTypeArguments())
              .map(argument -> name(argument, ids))
              .collect(Collectors.joining(",", "<", ">"));
    }
    if (type instanceof Class<?> plain) {
      if (plain.isEnum()) {
        return constants(plain);
      }
      // A nested message is identified by its id; an interface may stand for several ids.
      // A record without an id travels as text.
      return ids.containsKey(plain)
          ? "#" + ids.get(plain)
          : plain.isInterface() ? "#" : (plain.isRecord() ? String.class : plain).getName();
    }
    return "?";
  }

  private static String constants(Class<?> type) {
    return Arrays.stream(type.getEnumConstants())
        .map(constant -> ((Enum<?>) constant).name())
        .collect(Collectors.joining("|"));
  }
}

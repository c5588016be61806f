package dev.starling.kryo;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.serializers.DefaultSerializers;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The records and enums that can be reached from a list of message types, by id. An id is a hash of
 * the class's name, so a node of another build does not mistake one message for another. Immutable.
 */
final class Registry {
  /** Lower ids are those of Kryo's primitives, and of arrays, lists and actor references. */
  static final int FIRST_ID = 32;

  /** Keeps an encoded id within four bytes. */
  private static final int IDS = 1 << 27;

  /** The serializers hold no state, so all threads share them. */
  private static final ClassValue<Serializer<?>> SERIALIZERS =
      new ClassValue<>() {
        @Override
        @SuppressWarnings("unchecked") // Every registered type that is no record is an enum.
        protected Serializer<?> computeValue(Class<?> type) {
          return type.isRecord()
              ? new CheckedRecordSerializer<>(type)
              : new DefaultSerializers.EnumSerializer((Class<? extends Enum<?>>) type);
        }
      };

  private final SortedMap<Integer, Class<?>> types = new TreeMap<>();

  /**
   * @param messages as {@link KryoRegistrations#messages} returns them
   * @throws IllegalArgumentException if a component cannot be serialized, so that this shows at
   *     startup rather than on the first message
   */
  Registry(List<Class<?>> messages) {
    messages.forEach(type -> add(type, "a message"));
  }

  private void add(Type type, String user) {
    Class<?> raw = erasure(type);
    if (raw == List.class && type instanceof ParameterizedType list) {
      add(list.getActualTypeArguments()[0], user);
    } else if (raw.isRecord() || raw.isEnum()) {
      addWithComponents(raw);
    } else if (!isBuiltIn(raw)) {
      List<Class<?>> implementations = raw.isInterface() ? implementations(raw) : List.of();
      if (implementations.isEmpty()) {
        throw new IllegalArgumentException(
            ("%s is a %s, which cannot be serialized: use a primitive, its box, String, an array of byte, int,"
                    + " long, float or double, an enum, ActorRef, a record, an interface of records, or"
                    + " a List of these")
                .formatted(user, type.getTypeName()));
      }
      implementations.forEach(each -> add(each, user));
    }
  }

  private void addWithComponents(Class<?> type) {
    Class<?> known = types.putIfAbsent(idOf(type), type);
    if (known != null && known != type) {
      throw new IllegalArgumentException(known + " and " + type + " have the same id: rename one");
    }
    if (known == null && type.isRecord()) {
      for (RecordComponent component : type.getRecordComponents()) {
        add(component.getGenericType(), describe(component));
      }
    }
  }

  private static boolean isBuiltIn(Class<?> type) {
    return MethodType.methodType(type).unwrap().returnType().isPrimitive()
        || BoundedSerializers.PLAIN_TYPES.contains(type)
        || type == ActorRef.class;
  }

  /**
   * Returns the subtypes that an interface permits, or else those that are declared in its file.
   */
  private static List<Class<?>> implementations(Class<?> type) {
    return Stream.of(
            type.isSealed() ? type.getPermittedSubclasses() : type.getNestHost().getNestMembers())
        .filter(each ->
            (each.isRecord() || each.isEnum() || each.isSealed())
                && each != type
                && type.isAssignableFrom(each))
        .filter(each -> !NoSerializationVerificationNeeded.class.isAssignableFrom(each))
        .toList();
  }

  static int idOf(Class<?> type) {
    CRC32C hash = new CRC32C();
    hash.update(type.getName().getBytes(StandardCharsets.UTF_8));
    return FIRST_ID + (int) (hash.getValue() % IDS);
  }

  static Class<?> erasure(Type type) {
    return type instanceof Class<?> plain
        ? plain
        : type instanceof ParameterizedType generic ? erasure(generic.getRawType()) : Object.class;
  }

  static String describe(RecordComponent component) {
    return "component %s of record %s"
        .formatted(component.getName(), component.getDeclaringRecord().getName());
  }

  /** Returns whether {@code value} is of a registered record or enum. */
  boolean isMessage(Object value) {
    return value != null
        && types.containsValue(
            value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
  }

  /** Returns the records and enums in the order of their ids. */
  Collection<Class<?>> types() {
    return Collections.unmodifiableCollection(types.values());
  }

  /** Creates a Kryo instance that accepts only the registered types, for use by one thread. */
  Kryo newKryo(ActorRefs actorRefs) {
    Kryo kryo = new Kryo(new FixedIdResolver(), null);
    kryo.setRegistrationRequired(true);
    kryo.setOptimizedGenerics(false);
    kryo.setMaxDepth(StarlingKryoSerializer.MAX_DEPTH);
    BoundedSerializers.registerWith(kryo);
    kryo.register(
        ActorRef.class,
        BoundedSerializers.<ActorRef<?>>text(actorRefs::format, actorRefs::resolve));
    types.forEach((id, type) -> kryo.register(type, SERIALIZERS.get(type), id));
    return kryo;
  }
}

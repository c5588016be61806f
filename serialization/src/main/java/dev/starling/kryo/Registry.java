package dev.starling.kryo;

import akka.actor.typed.ActorRef;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.serializers.DefaultSerializers;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Maps message types to their ids. {@link KryoRegistrations} fill it once, on one thread; it is
 * then sealed and may be read by any number of threads.
 */
public final class Registry {
  /** Lower ids are reserved for Kryo. Components without an id of their own get any free one. */
  public static final int FIRST_ID = 32;

  /** Keeps an encoded id within two bytes. */
  public static final int LAST_ID = 16_000;

  private final SortedMap<Integer, Class<?>> typesById = new TreeMap<>();
  private final Map<Class<?>, Integer> idsByType = new HashMap<>();

  /** The serializers of messages, and of the components that travel as text or as an ordinal. */
  private final Map<Class<?>, Serializer<?>> serializers = new LinkedHashMap<>();

  Registry(ActorRefs actorRefs) {
    serializers.put(
        ActorRef.class,
        BoundedSerializers.<ActorRef<?>>text(actorRefs::format, actorRefs::resolve));
  }

  /**
   * Registers a record. The package documentation lists the allowed component types.
   *
   * @param id from {@link #FIRST_ID} to {@link #LAST_ID}; must never be reused for another type in
   *     any version
   */
  public Registry record(int id, Class<? extends Record> type) {
    if (!type.isRecord()) {
      throw new IllegalArgumentException(type.getName() + " is not a record");
    }
    add(id, type, new CheckedRecordSerializer<>(type));
    return this;
  }

  /**
   * Registers an enum whose constants are messages, or values of a component declared as an
   * interface. A component declared as the enum itself needs no registration.
   *
   * @param id as for {@link #record}
   */
  public Registry enumeration(int id, Class<? extends Enum<?>> type) {
    if (!type.isEnum()) {
      throw new IllegalArgumentException(type.getName() + " is not an enum");
    }
    add(id, type, enumSerializer(type));
    return this;
  }

  /** Registers a record that travels as its {@code toString} wherever it is a component. */
  public <T extends Record> Registry text(Class<T> type, Function<String, T> parser) {
    serializers.put(type, BoundedSerializers.text(T::toString, parser));
    return this;
  }

  private void add(int id, Class<?> type, Serializer<?> serializer) {
    if (id < FIRST_ID || id > LAST_ID) {
      throw new IllegalArgumentException(
          "id " + id + " of " + type.getName() + " is not in " + FIRST_ID + " to " + LAST_ID);
    }
    Class<?> taken = typesById.putIfAbsent(id, type);
    if (taken != null) {
      throw new IllegalArgumentException(
          "id " + id + " is given to both " + taken.getName() + " and " + type.getName());
    }
    Integer earlier = idsByType.putIfAbsent(type, id);
    if (earlier != null) {
      throw new IllegalArgumentException(
          type.getName() + " is registered twice, with ids " + earlier + " and " + id);
    }
    serializers.put(type, serializer);
  }

  /** Checks, once all types are registered, that every component can be serialized. */
  void seal() {
    for (Class<?> type : typesById.values()) {
      if (type.isRecord()) {
        for (RecordComponent component : type.getRecordComponents()) {
          admit(component.getGenericType(), component);
        }
      }
    }
  }

  private void admit(Type type, RecordComponent component) {
    Class<?> raw = erasure(type);
    if (raw == List.class && type instanceof ParameterizedType list) {
      admit(list.getActualTypeArguments()[0], component);
    } else if (raw.isEnum()) {
      serializers.putIfAbsent(raw, enumSerializer(raw));
    } else if (!MethodType.methodType(raw).unwrap().returnType().isPrimitive()
        && !BoundedSerializers.PLAIN_TYPES.contains(raw)
        && serializers.keySet().stream().noneMatch(raw::isAssignableFrom)) {
      throw new IllegalArgumentException(
          ("%s is a %s, which cannot be serialized: use a primitive, its box, String, an array of byte, int,"
                  + " long, float or double, an enum, ActorRef, a registered record or its interface, or"
                  + " a List of these")
              .formatted(describe(component), type.getTypeName()));
    }
  }

  @SuppressWarnings("unchecked") // The callers pass only enums.
  private static Serializer<?> enumSerializer(Class<?> type) {
    return new DefaultSerializers.EnumSerializer((Class<? extends Enum<?>>) type);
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

  /** Returns whether {@code value} is a message, and not only a possible component of one. */
  boolean isMessage(Object value) {
    return value != null
        && idsByType.containsKey(
            value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
  }

  /** Returns the types of the messages, and those of the components that have a serializer here. */
  Set<Class<?>> types() {
    return Collections.unmodifiableSet(serializers.keySet());
  }

  Map<Integer, Class<?>> typesById() {
    return Collections.unmodifiableMap(typesById);
  }

  /** Creates a Kryo instance that accepts only the registered messages, for use by one thread. */
  Kryo newKryo() {
    Kryo kryo = new Kryo(new FixedIdResolver(), null);
    kryo.setRegistrationRequired(true);
    kryo.setOptimizedGenerics(false);
    kryo.setMaxDepth(StarlingKryoSerializer.MAX_DEPTH);
    typesById.forEach((id, type) -> kryo.register(type, serializers.get(type), id));
    // These ids follow from the order, which is the same in all builds with one fingerprint.
    BoundedSerializers.registerWith(kryo);
    serializers.forEach(kryo::register);
    return kryo;
  }
}

package dev.starling.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Maps message types to their ids. {@link KryoRegistrations} fill it once, on one thread; it is
 * then sealed and may be read by any number of threads.
 */
public final class Registry {
  /** Lower ids are reserved for Kryo. */
  public static final int FIRST_ID = 32;

  /** Keeps an encoded id within two bytes. */
  public static final int LAST_ID = 16_000;

  private record Entry(int id, Class<?> type, Serializer<?> serializer) {}

  private final List<Entry> entries = new ArrayList<>();
  private final Map<Integer, Class<?>> typesById = new HashMap<>();
  private final Map<Class<?>, Integer> idsByType = new HashMap<>();
  private final FieldCodecs codecs;

  Registry(FieldCodecs codecs) {
    this.codecs = codecs;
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
    add(id, type, new RecordSerializer(type, codecs));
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
    add(id, type, new EnumSerializer(type));
    return this;
  }

  /**
   * Registers a record that travels as its {@code toString}, in the components of records that are
   * registered afterwards.
   */
  public <T extends Record> Registry text(Class<T> type, Function<String, T> parser) {
    codecs.addText(type, Object::toString, parser);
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
    entries.add(new Entry(id, type, serializer));
  }

  /**
   * Checks, once all types are registered, that every nested message component has a registered
   * type.
   */
  void seal() {
    for (Entry entry : entries) {
      if (entry.serializer() instanceof RecordSerializer record) {
        record.requireRegistered(idsByType.keySet());
      }
    }
  }

  Map<Integer, Class<?>> typesById() {
    return Map.copyOf(typesById);
  }

  /** Creates a Kryo instance that accepts only the registered messages, for use by one thread. */
  Kryo newKryo() {
    Kryo kryo = new Kryo(new FixedIdResolver(), null);
    kryo.setRegistrationRequired(true);
    kryo.setOptimizedGenerics(false);
    kryo.setMaxDepth(StarlingKryoSerializer.MAX_DEPTH);
    for (Entry entry : entries) {
      kryo.register(entry.type(), entry.serializer(), entry.id());
    }
    return kryo;
  }
}

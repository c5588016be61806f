package dev.starling.kryo;

import akka.actor.typed.ActorRef;
import dev.starling.random.RandomStream;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes messages that their records accept, by drawing components until they do. Used by one
 * thread.
 */
final class MessageGenerator {
  private static final int MAX_ATTEMPTS = 10_000;
  private static final int MAX_ELEMENTS = 4;

  /** A record with many checks accepts few draws, so after this many an accepted one is varied. */
  private static final int FRESH_ATTEMPTS = 100;

  /** Records of one type that are drawn as parts of others; then they are used again. */
  private static final int KEPT_PARTS = 64;

  /** The kept parts may have no combination that a record accepts, so they are drawn this often. */
  private static final int POOLS = 20;

  /** One text or list in so many is long. */
  private static final int LONG_OF = 64;

  private static final int LONG_REPEATS = 2_000;

  private static final double[] NUMBERS = {
    0, 0.001, 0.05, 0.5, 1, 7, 20, 1000, 1e9, -1, Double.NaN
  };
  private static final String[] TEXTS = {
    "", "run", "starling", "127.0.0.1", "127.0.0.1:25520", "digits", "mlp:64", "ß→θ", "no such host"
  };

  /** Valid values of the record components with these names; others take any string. */
  private static final Map<String, String[]> WORDS =
      Map.of(
          "protocol", new String[] {"push", "exchange"},
          "capacity", new String[] {"law", "fixed", "own-model", "freshest", "last-updater"},
          "kind", new String[] {"natural", "paced"},
          "delay", new String[] {"none", "fixed:0.05", "uniform:0,0.1", "exponential:0.05"},
          "links", new String[] {"", "*>*", "0>0-0", "0,0-0>*;*>0", "0-1000000>*"});

  private final RandomStream random;
  private final Collection<Class<?>> registered;
  private final List<ActorRef<?>> actors;
  private final Map<Class<?>, List<Object>> parts = new HashMap<>();
  private final Map<Class<?>, Accepted> accepted = new HashMap<>();

  private record Accepted(Object record, Object[] values) {}

  /**
   * @param registered what may stand where an interface is asked for
   * @param actors whose references messages carry
   */
  MessageGenerator(RandomStream random, Collection<Class<?>> registered, List<ActorRef<?>> actors) {
    this.random = random;
    this.registered = registered;
    this.actors = actors;
  }

  /** A message, which is a record or a constant. */
  Object message(Class<?> type) {
    return type.isRecord() ? record(type) : value(type, "");
  }

  private Object value(RecordComponent component) {
    return value(component.getGenericType(), component.getName());
  }

  private Object value(Type type, String name) {
    if (type instanceof ParameterizedType generic) {
      return generic.getRawType() == List.class
          ? list(generic.getActualTypeArguments()[0], name)
          : value(generic.getRawType(), name);
    }
    Class<?> plain = (Class<?>) type;
    if (plain == ActorRef.class) {
      return actors.get(random.nextInt(actors.size()));
    }
    if (plain == String.class) {
      return text(name);
    }
    if (plain.isArray()) {
      return array(plain.getComponentType());
    }
    if (plain.isEnum()) {
      return plain.getEnumConstants()[random.nextInt(plain.getEnumConstants().length)];
    }
    if (plain.isRecord()) {
      return part(plain);
    }
    if (plain.isInterface()) {
      return value(pick(registered.stream().filter(plain::isAssignableFrom).toList()), name);
    }
    return number(plain);
  }

  /** Drawn anew for each attempt at the whole, the attempts of all levels would multiply. */
  private Object part(Class<?> type) {
    List<Object> kept = parts.computeIfAbsent(type, _ -> new ArrayList<>());
    if (kept.size() >= KEPT_PARTS) {
      return pick(kept);
    }
    Object fresh = record(type);
    kept.add(fresh);
    return fresh;
  }

  private Object record(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Throwable refusal = null;
    for (int attempt = 1; attempt <= POOLS * MAX_ATTEMPTS; attempt++) {
      if (attempt > FRESH_ATTEMPTS && accepted.containsKey(type)) {
        return varied(type, types);
      }
      if (attempt % MAX_ATTEMPTS == 0) {
        Arrays.stream(types).forEach(parts::remove);
      }
      try {
        return create(type, types, Arrays.stream(components).map(this::value).toArray());
      } catch (InvocationTargetException refused) {
        refusal = refused.getCause();
      }
    }
    throw new IllegalStateException(
        "no " + type.getName() + " after " + POOLS * MAX_ATTEMPTS + " attempts", refusal);
  }

  /**
   * Draws each component of the last accepted record again, and keeps the new value if the record
   * accepts it (Gibbs sampling).
   */
  private Object varied(Class<?> type, Class<?>[] types) {
    RecordComponent[] components = type.getRecordComponents();
    for (int i = 0; i < components.length; i++) {
      Object[] values = accepted.get(type).values().clone();
      values[i] = value(components[i]);
      try {
        create(type, types, values);
      } catch (InvocationTargetException _) {
        // The component keeps its value.
      }
    }
    return accepted.get(type).record();
  }

  private Object create(Class<?> type, Class<?>[] types, Object[] values)
      throws InvocationTargetException {
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      Object record = constructor.newInstance(values);
      accepted.put(type, new Accepted(record, values));
      return record;
    } catch (NoSuchMethodException | InstantiationException | IllegalAccessException broken) {
      throw new IllegalStateException("cannot make a " + type.getName(), broken);
    }
  }

  private List<?> list(Type element, String name) {
    List<Object> elements = new ArrayList<>();
    for (int left = random.nextInt(MAX_ELEMENTS); left > 0; left--) {
      elements.add(value(element, name));
    }
    return List.copyOf(elements);
  }

  @SuppressWarnings("ReferenceEquality")
  private String text(String name) {
    String[] words = WORDS.getOrDefault(name, TEXTS);
    String word = words[random.nextInt(words.length)];
    if (random.nextInt(LONG_OF) > 0) {
      return word;
    }
    return words == TEXTS ? word.repeat(LONG_REPEATS) : "0,".repeat(LONG_REPEATS) + "1>0";
  }

  private Object array(Class<?> element) {
    Object array = Array.newInstance(element, random.nextInt(MAX_ELEMENTS));
    for (int i = 0; i < Array.getLength(array); i++) {
      Array.set(array, i, number(element));
    }
    return array;
  }

  private Object number(Class<?> type) {
    double drawn = NUMBERS[random.nextInt(NUMBERS.length)];
    if (type == boolean.class || type == Boolean.class) {
      return drawn >= 1;
    }
    if (type == double.class || type == Double.class) {
      return drawn;
    }
    if (type == float.class || type == Float.class) {
      return (float) drawn;
    }
    if (type == long.class || type == Long.class) {
      return (long) drawn;
    }
    if (type == int.class || type == Integer.class) {
      return (int) drawn;
    }
    if (type == byte.class) {
      return (byte) drawn;
    }
    throw new IllegalStateException("nobody has said how a " + type.getName() + " is drawn");
  }

  private <T> T pick(List<T> from) {
    return from.get(random.nextInt(from.size()));
  }
}

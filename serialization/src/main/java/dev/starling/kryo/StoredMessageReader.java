package dev.starling.kryo;

import akka.actor.ExtendedActorSystem;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.io.Input;
import dev.starling.kryo.MessageSchema.Definition;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decodes a message that another build has serialized into the records of this build. Types,
 * components, enum constants and named positions are matched by their names in the writer's {@link
 * MessageSchema}. A component that this build has removed is skipped, and a position that it has
 * added is 0. Like the serializer, it creates only registered types. Not thread-safe.
 */
public final class StoredMessageReader {
  /** Kryo writes 0 for null, 1 for a class name, and otherwise the id of a class plus this. */
  private static final int ID_OFFSET = 2;

  private static final List<Class<?>> BUILT_IN =
      List.of(
          boolean.class,
          byte.class,
          char.class,
          short.class,
          int.class,
          long.class,
          float.class,
          double.class,
          Boolean.class,
          Byte.class,
          Character.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class);

  private final Map<String, Object> added;
  private final Map<String, List<String>> positions;
  private final Registry registry;
  private final Map<String, Class<?>> classes = new HashMap<>();
  private final Map<String, Definition> written = new HashMap<>();
  private final Map<Integer, Definition> writtenById = new HashMap<>();
  private final Map<String, Binding> bindings = new HashMap<>();

  /**
   * How the components that were written fill the constructor of a record.
   *
   * @param arguments one for each parameter: the value of an added component, or else null
   * @param indexes for each written component, its parameter, or -1 if it has been removed
   */
  private record Binding(
      Constructor<?> constructor, List<Object> arguments, List<Integer> indexes) {}

  /**
   * @param added the value of each component that earlier builds did not write, under a key such as
   *     {@code Score.weight}
   * @param positions those of this build, as for {@link MessageSchema#of}
   */
  public StoredMessageReader(
      List<Class<?>> messages,
      MessageSchema writer,
      Map<String, Object> added,
      Map<String, List<String>> positions) {
    this.added = added;
    this.positions = positions;
    registry = new Registry(messages);
    Stream.of(registry.types(), BUILT_IN, BoundedSerializers.PLAIN_TYPES)
        .flatMap(types -> types.stream())
        .forEach(type -> {
          if (classes.put(MessageSchema.nameOf(type), type) != null) {
            throw new IllegalArgumentException("two stored types have the name of " + type);
          }
        });
    for (Definition each : writer.definitions()) {
      written.put(each.name(), each);
      writtenById.put(each.id(), each);
    }
  }

  /**
   * Lists the changes since the writer's build for which some of its messages cannot be read, or
   * would lose a named position. It covers the whole schema, whatever a sample happens to hold.
   */
  public List<String> obstacles() {
    List<String> found = new ArrayList<>();
    for (Definition each : written.values()) {
      try {
        if (each.kind().equals(MessageSchema.POSITIONS)) {
          each.members().stream()
              .filter(name -> !positions.getOrDefault(each.name(), List.of()).contains(name))
              .forEach(name -> found.add(each.name() + " has lost the position " + name));
        } else if (each.kind().equals(MessageSchema.ENUM)) {
          each.members().forEach(name -> constant(each, name));
        } else {
          bind(each);
        }
      } catch (MalformedMessageException obstacle) {
        found.add(obstacle.getMessage());
      }
    }
    return found;
  }

  /**
   * Decodes the bytes from {@code offset} on.
   *
   * @param system resolves actor references
   * @throws MalformedMessageException if they are damaged, or meet one of the {@link #obstacles}
   */
  public <M> M read(byte[] bytes, int offset, Class<M> message, ExtendedActorSystem system) {
    Input input = new Input(bytes, offset, bytes.length - offset);
    input.setVariableLengthEncoding(false);
    try {
      Object value = new Pass(registry.newKryo(new ActorRefs(system)), input).tagged(true, 0);
      if (!input.end()) {
        throw new MalformedMessageException("bytes are left over after the message");
      }
      return message.cast(value);
    } catch (MalformedMessageException known) {
      throw known;
    } catch (ReflectiveOperationException | RuntimeException fault) {
      Throwable cause = fault instanceof InvocationTargetException ? fault.getCause() : fault;
      throw new MalformedMessageException("the message is damaged: " + cause.getMessage(), fault);
    }
  }

  /** Reads one message. A value that is not {@code isKept} needs no class in this build. */
  private final class Pass {
    private final Kryo kryo;
    private final Input input;

    Pass(Kryo kryo, Input input) {
      this.kryo = kryo;
      this.input = input;
    }

    Object tagged(boolean isKept, int depth) throws ReflectiveOperationException {
      if (depth > StarlingKryoSerializer.MAX_DEPTH) {
        throw new MalformedMessageException("the message is nested too deeply");
      }
      int id = input.readVarInt(true) - ID_OFFSET;
      if (id >= Registry.FIRST_ID && writtenById.containsKey(id)) {
        return defined(writtenById.get(id), isKept, depth);
      }
      Registration builtIn = id < Registry.FIRST_ID ? kryo.getRegistration(id) : null;
      if (builtIn == null) {
        throw new MalformedMessageException("the schema has no type with the id " + id);
      }
      if (builtIn.getType() != List.class) {
        return kryo.readObject(input, (Class<?>) builtIn.getType());
      }
      List<Object> elements = new ArrayList<>();
      for (int left = input.readVarInt(true); left > 0; left--) {
        elements.add(tagged(isKept, depth + 1));
      }
      return isKept ? List.copyOf(elements) : null;
    }

    private Object component(String type, boolean isKept, int depth)
        throws ReflectiveOperationException {
      if (type.startsWith(MessageSchema.TAGGED) || depth > StarlingKryoSerializer.MAX_DEPTH) {
        return tagged(isKept, depth);
      }
      Definition definition = written.get(type);
      if (definition == null) {
        Class<?> plain = classOf(type);
        return plain.isPrimitive()
            ? kryo.readObject(input, plain)
            : kryo.readObjectOrNull(input, plain);
      }
      if (definition.kind().equals(MessageSchema.RECORD) && input.readByte() != Kryo.NOT_NULL) {
        throw new MalformedMessageException("a " + type + " is null");
      }
      return defined(definition, isKept, depth);
    }

    private Object defined(Definition type, boolean isKept, int depth)
        throws ReflectiveOperationException {
      if (type.kind().equals(MessageSchema.ENUM)) {
        // Kryo writes the ordinal plus 1, and 0 for null.
        String name = type.members().get(input.readVarInt(true) - 1);
        return isKept ? constant(type, name) : null;
      }
      Binding binding = isKept ? bindings.computeIfAbsent(type.name(), _ -> bind(type)) : null;
      Object[] arguments = isKept ? binding.arguments().toArray() : null;
      for (int i = 0; i < type.members().size(); i++) {
        String[] member = type.members().get(i).split(":", 2);
        int index = isKept ? binding.indexes().get(i) : -1;
        Object value = component(member[1], index >= 0, depth + 1);
        if (index >= 0) {
          arguments[index] =
              value instanceof long[] array ? moved(type.name() + "." + member[0], array) : value;
        }
      }
      return isKept ? binding.constructor().newInstance(arguments) : null;
    }
  }

  /** Returns an array with the named positions of this build, if it has such positions. */
  private long[] moved(String name, long[] array) {
    Definition before = written.get(name);
    return before == null
        ? array
        : positions.get(name).stream()
            .mapToInt(before.members()::indexOf)
            .mapToLong(index -> index < 0 ? 0 : array[index])
            .toArray();
  }

  private Object constant(Definition type, String name) {
    return Arrays.stream(classOf(type.name()).getEnumConstants())
        .filter(each -> ((Enum<?>) each).name().equals(name))
        .findFirst()
        .orElseThrow(() -> new MalformedMessageException(type.name() + " has no constant " + name));
  }

  private Binding bind(Definition type) {
    Class<?> target = classOf(type.name());
    List<String> members =
        type.members().stream().map(each -> each.replace(MessageSchema.TAGGED, "")).toList();
    List<String> parameters = new ArrayList<>();
    List<Object> arguments = new ArrayList<>();
    for (RecordComponent component : target.getRecordComponents()) {
      String member =
          component.getName()
              + ":"
              + MessageSchema.withoutPackages(component.getGenericType().getTypeName());
      String key = type.name() + "." + component.getName();
      // A value for a component that has only changed its type would replace what was written.
      boolean isAdded =
          members.stream().noneMatch(each -> each.startsWith(component.getName() + ":"));
      if (isAdded ? !added.containsKey(key) : !members.contains(member)) {
        throw new MalformedMessageException(
            key + (isAdded ? " was not written, and has no value" : " has another type"));
      }
      parameters.add(member);
      arguments.add(isAdded ? added.get(key) : null);
    }
    try {
      Constructor<?> constructor =
          target.getDeclaredConstructor(
              Arrays.stream(target.getRecordComponents())
                  .map(RecordComponent::getType)
                  .toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return new Binding(
          constructor, arguments, members.stream().map(parameters::indexOf).toList());
    } catch (NoSuchMethodException impossible) {
      throw new AssertionError("a record has its canonical constructor", impossible);
    }
  }

  private Class<?> classOf(String name) {
    Class<?> type = classes.get(name);
    if (type == null) {
      throw new MalformedMessageException("this build has no type " + name);
    }
    return type;
  }
}

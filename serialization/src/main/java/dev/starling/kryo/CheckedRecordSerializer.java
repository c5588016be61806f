package dev.starling.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.RecordSerializer;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;

/**
 * Kryo's record serializer, which calls the canonical constructor, so that a record's own
 * validation also applies to network input. Adds the two checks that Kryo lacks: no component is
 * null, and the elements of a list have the declared type. Thread-safe.
 */
final class CheckedRecordSerializer<T> extends RecordSerializer<T> {
  private final RecordComponent[] components;

  CheckedRecordSerializer(Class<T> type) {
    super(type);
    components = type.getRecordComponents();
    for (RecordComponent component : components) {
      // Message records nested in an actor class are rarely public.
      component.getAccessor().setAccessible(true);
    }
  }

  @Override
  public void write(Kryo kryo, Output output, T message) {
    super.write(kryo, output, checked(message));
  }

  @Override
  public T read(Kryo kryo, Input input, Class<? extends T> type) {
    return checked(super.read(kryo, input, type));
  }

  private T checked(T message) {
    for (RecordComponent component : components) {
      try {
        if (!component.getType().isPrimitive()) {
          check(component.getAccessor().invoke(message), component.getGenericType(), component);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException(Registry.describe(component) + " cannot be read", e);
      }
    }
    return message;
  }

  private static void check(Object value, Type declared, RecordComponent component) {
    if (!Registry.erasure(declared).isInstance(value)) {
      throw new IllegalArgumentException(
          "%s holds %s where a %s belongs"
              .formatted(
                  Registry.describe(component),
                  value == null ? "null" : "a " + value.getClass().getName(),
                  declared.getTypeName()));
    }
    if (value instanceof List<?> list && declared instanceof ParameterizedType generic) {
      Type element = generic.getActualTypeArguments()[0];
      list.forEach(each -> check(each, element, component));
    }
  }
}

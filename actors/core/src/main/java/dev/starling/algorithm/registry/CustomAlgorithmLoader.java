package dev.starling.algorithm.registry;

import dev.starling.algorithm.GraphRequirement;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.AsynchronousAlgorithm;
import dev.starling.algorithm.custom.SynchronousAlgorithm;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Builds the declaration of a user's algorithm from its class. Thread-safe. */
final class CustomAlgorithmLoader {
  static final String PREFIX = "class:";

  private static final String SUMMARY = "a user's class";
  private static final Map<String, AlgorithmSpec> LOADED = new ConcurrentHashMap<>();

  private CustomAlgorithmLoader() {}

  /**
   * Loads {@code class:NAME}.
   *
   * @throws IllegalArgumentException if the class is missing or unusable
   */
  static AlgorithmSpec load(String name) {
    AlgorithmSpec spec = LOADED.get(name);
    if (spec == null) {
      // Not computeIfAbsent: the user's static initializer runs in here.
      spec = declare(name, name.substring(PREFIX.length()));
      LOADED.putIfAbsent(name, spec);
    }
    return spec;
  }

  private static AlgorithmSpec declare(String name, String className) {
    try {
      // The name may come over the network, so no code of the class runs until its type is known.
      Class<?> type = Class.forName(className, false, CustomAlgorithmLoader.class.getClassLoader());
      return specOf(name, type).withSettings(settingsOf(type));
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException(
          "the algorithm class '%s' is not on the class path; give its name with the package, and"
                  .formatted(className)
              + " add its directory or jar to STARLING_CLASSPATH",
          e);
    } catch (LinkageError e) {
      throw new IllegalArgumentException(
          className + " cannot be loaded: " + (e.getCause() == null ? e : e.getCause()), e);
    }
  }

  private static AlgorithmSpec specOf(String name, Class<?> type) {
    boolean isAsynchronous = AsynchronousAlgorithm.class.isAssignableFrom(type);
    if (isAsynchronous == SynchronousAlgorithm.class.isAssignableFrom(type)) {
      throw new IllegalArgumentException(
          "%s must implement either %s or %s"
              .formatted(
                  type.getName(),
                  AsynchronousAlgorithm.class.getName(),
                  SynchronousAlgorithm.class.getName()));
    }
    if (isAsynchronous) {
      var factory = factoryOf(type.asSubclass(AsynchronousAlgorithm.class));
      return AlgorithmSpec.asynchronous(
          name, SUMMARY, setup -> new AsynchronousAdapter(setup, factory));
    }
    var factory = factoryOf(type.asSubclass(SynchronousAlgorithm.class));
    return AlgorithmSpec.synchronous(name, SUMMARY, setup -> new SynchronousAdapter(setup, factory))
        .needs(GraphRequirement.DOUBLY_STOCHASTIC);
  }

  private static <T> Function<AlgorithmContext, T> factoryOf(Class<T> type) {
    if (!Modifier.isPublic(type.getModifiers()) || Modifier.isAbstract(type.getModifiers())) {
      throw new IllegalArgumentException(type.getName() + " must be a public class, not abstract");
    }
    try {
      Constructor<T> constructor = type.getConstructor(AlgorithmContext.class);
      return context -> construct(constructor, context);
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(
          type.getName() + " needs a public constructor (AlgorithmContext context)", e);
    }
  }

  private static <T> T construct(Constructor<T> constructor, AlgorithmContext context) {
    try {
      return constructor.newInstance(context);
    } catch (ReflectiveOperationException e) {
      Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
      throw new IllegalArgumentException(
          "the constructor of " + constructor.getName() + " failed: " + cause, cause);
    }
  }

  /** Returns the public static settings, by name since reflection promises no order. */
  private static Setting[] settingsOf(Class<?> type) {
    Map<String, Setting> settings = new TreeMap<>();
    for (Field field : type.getFields()) {
      if (field.getType() == Setting.class && Modifier.isStatic(field.getModifiers())) {
        Setting setting = read(field);
        if (settings.put(setting.name(), setting) != null) {
          throw new IllegalArgumentException(
              type.getName() + " declares the setting " + setting.name() + " twice");
        }
      }
    }
    return settings.values().toArray(Setting[]::new);
  }

  private static Setting read(Field field) {
    try {
      if (field.get(null) instanceof Setting setting) {
        return setting;
      }
      throw new IllegalArgumentException(field + " must not be null");
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException(field + " must be declared in a public class", e);
    }
  }
}

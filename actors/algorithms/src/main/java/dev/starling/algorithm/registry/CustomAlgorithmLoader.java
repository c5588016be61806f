package dev.starling.algorithm.registry;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.GraphRequirement;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.AsynchronousAlgorithm;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.algorithm.custom.Metric;
import dev.starling.algorithm.custom.SynchronousAlgorithm;
import dev.starling.python.PythonCode;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Builds the declaration of a user's algorithm from its class. Thread-safe. */
final class CustomAlgorithmLoader {

  private static final String SUMMARY = "a user's class";
  private static final Map<String, Loaded> LOADED = new ConcurrentHashMap<>();

  private static final List<Class<?>> KINDS =
      List.of(GossipAlgorithm.class, AsynchronousAlgorithm.class, SynchronousAlgorithm.class);

  private CustomAlgorithmLoader() {}

  /**
   * Loads {@code class:NAME} or {@code python:FILE:NAME}.
   *
   * @throws IllegalArgumentException if the class is missing or unusable
   */
  static AlgorithmSpec load(String name) {
    Loaded loaded = LOADED.get(name);
    // Not computeIfAbsent: the user's static initializer runs in here.
    if (loaded == null || loaded.isOutdated().getAsBoolean()) {
      if (PythonCode.isNamedBy(name)) {
        PythonClass type = PythonClass.load(PythonCode.parse(name));
        loaded = new Loaded(declare(name, type), type::isOutdated);
      } else {
        loaded =
            new Loaded(
                declare(name, name.substring(AlgorithmSettings.CLASS_PREFIX.length())),
                () -> false);
      }
      LOADED.put(name, loaded);
    }
    return loaded.spec();
  }

  private static AlgorithmSpec declare(String name, PythonClass type) {
    Function<AlgorithmContext, PythonAlgorithm> factory =
        context ->
            type.sendsArrays()
                ? new PythonArrayAlgorithm(type, context)
                : new PythonAlgorithm(type, context);
    AlgorithmSpec spec =
        switch (type.timing()) {
          case GOSSIP -> gossip(name, factory, type.sendsArrays());
          case ASYNCHRONOUS -> asynchronous(name, factory, type.sendsArrays());
          case SYNCHRONOUS -> synchronous(name, factory, type.sendsArrays());
        };
    return spec.withSettings(type.settings().toArray(Setting[]::new)).withMetrics(type.metrics());
  }

  private static AlgorithmSpec declare(String name, String className) {
    try {
      // The name may come over the network, so no code of the class runs until its type is known.
      Class<?> type = Class.forName(className, false, CustomAlgorithmLoader.class.getClassLoader());
      return specOf(name, type)
          .withSettings(constantsOf(type, Setting.class, Setting::name).toArray(Setting[]::new))
          .withMetrics(constantsOf(type, Metric.class, Metric::name));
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
    if (KINDS.stream().filter(kind -> kind.isAssignableFrom(type)).count() != 1) {
      throw new IllegalArgumentException(
          "%s must implement exactly one of %s"
              .formatted(
                  type.getName(), String.join(", ", KINDS.stream().map(Class::getName).toList())));
    }
    if (GossipAlgorithm.class.isAssignableFrom(type)) {
      return gossip(
          name,
          factoryOf(type.asSubclass(GossipAlgorithm.class)),
          GossipAlgorithm.WithArrays.class.isAssignableFrom(type));
    }
    return AsynchronousAlgorithm.class.isAssignableFrom(type)
        ? asynchronous(
            name,
            factoryOf(type.asSubclass(AsynchronousAlgorithm.class)),
            AsynchronousAlgorithm.WithArrays.class.isAssignableFrom(type))
        : synchronous(
            name,
            factoryOf(type.asSubclass(SynchronousAlgorithm.class)),
            SynchronousAlgorithm.WithArrays.class.isAssignableFrom(type));
  }

  private static AlgorithmSpec gossip(
      String name,
      Function<AlgorithmContext, ? extends GossipAlgorithm> factory,
      boolean sendsArrays) {
    return AlgorithmSpec.gossip(
            name, SUMMARY, setup -> new GossipAdapter(setup, factory, sendsArrays))
        .sends("log n", AlgorithmSpec.MeanPreservation.UNKNOWN);
  }

  private static AlgorithmSpec asynchronous(
      String name,
      Function<AlgorithmContext, ? extends AsynchronousAlgorithm> factory,
      boolean sendsArrays) {
    return AlgorithmSpec.asynchronous(
        name, SUMMARY, setup -> new AsynchronousAdapter(setup, factory, sendsArrays));
  }

  private static AlgorithmSpec synchronous(
      String name,
      Function<AlgorithmContext, ? extends SynchronousAlgorithm> factory,
      boolean sendsArrays) {
    return AlgorithmSpec.synchronous(name, SUMMARY, setup -> new SynchronousAdapter(setup, factory))
        .needs(sendsArrays ? GraphRequirement.ANY : GraphRequirement.DOUBLY_STOCHASTIC);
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

  /** Returns the public static fields of a type, by name since reflection promises no order. */
  private static <T> List<T> constantsOf(Class<?> type, Class<T> kind, Function<T, String> nameOf) {
    Map<String, T> constants = new TreeMap<>();
    for (Field field : type.getFields()) {
      if (field.getType() == kind && Modifier.isStatic(field.getModifiers())) {
        T constant = kind.cast(read(field));
        String name = nameOf.apply(constant);
        if (constants.put(name, constant) != null) {
          throw new IllegalArgumentException(
              "%s declares the %s %s twice"
                  .formatted(type.getName(), kind.getSimpleName().toLowerCase(Locale.ROOT), name));
        }
      }
    }
    return List.copyOf(constants.values());
  }

  private static Object read(Field field) {
    try {
      Object value = field.get(null);
      if (value != null) {
        return value;
      }
      throw new IllegalArgumentException(field + " must not be null");
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException(field + " must be declared in a public class", e);
    }
  }

  private record Loaded(AlgorithmSpec spec, BooleanSupplier isOutdated) {}
}

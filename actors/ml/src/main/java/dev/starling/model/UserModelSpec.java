package dev.starling.model;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;

/** A custom model, loaded from the class path by class name. */
record UserModelSpec(Constructor<? extends Model> constructor) implements ModelSpec {

  /** Loads the class eagerly, so that a wrong name is reported before the run starts. */
  static UserModelSpec load(String className) {
    try {
      // The name may come from another machine: run no static initialiser before the checks.
      ClassLoader loader = UserModelSpec.class.getClassLoader();
      Class<? extends Model> type = Class.forName(className, false, loader).asSubclass(Model.class);
      UserModelSpec spec = new UserModelSpec(type.getConstructor(int.class, int.class, int.class));
      Class.forName(className, true, loader);
      return spec;
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException(
          "the model class '" + className + "' is not on the class path", e);
    } catch (ClassCastException e) {
      throw new IllegalArgumentException(
          className + " does not implement " + Model.class.getName(), e);
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(
          className + " needs a public constructor (int features, int classes, int maxBatch)", e);
    }
  }

  @Override
  public Model create(int features, int classes, int maxBatch) {
    String name = constructor.getDeclaringClass().getName();
    try {
      return constructor.newInstance(features, classes, maxBatch);
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(
          name + " rejects the data: " + e.getCause().getMessage(), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(name + " must be a public class, not abstract", e);
    }
  }
}

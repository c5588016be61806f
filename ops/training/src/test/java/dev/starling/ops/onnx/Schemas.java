package dev.starling.ops.onnx;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import java.util.List;

/** Schemas of small tables, for tests. */
public final class Schemas {
  /** A number, words of which one is the gap, and a column that was the same everywhere. */
  public static final List<FeatureColumn> PLANT =
      List.of(
          FeatureColumn.ofNumbers("height", 2.5, new Scale(3, 0.5)),
          new FeatureColumn(
              "colour",
              List.of("red", "blue", FeatureColumn.MISSING),
              0,
              List.of(new Scale(0.5, 2), new Scale(0.25, 1), Scale.NONE)),
          FeatureColumn.ofNumbers("planet", 3, new Scale(3, 0)));

  private Schemas() {}

  public static DataSchema plants(Target target) {
    return new DataSchema(PLANT, target);
  }

  public static Target kinds(List<String> names) {
    return Target.ofClasses("kind", names);
  }

  public static Target weight() {
    return Target.ofNumber("weight", new Scale(70, 12.5));
  }
}

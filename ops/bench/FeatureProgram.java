import dev.starling.api.StarlingNode;
import dev.starling.api.TrainedModel;
import dev.starling.api.TrainingData;
import dev.starling.api.TrainingPlan;
import java.nio.file.Path;
import java.util.Map;

/** The Java program of features.py: {@code train TABLE}, or {@code predict MODEL CALLS}. */
public final class FeatureProgram {
  private FeatureProgram() {}

  public static void main(String[] arguments) {
    if (arguments[0].equals("train")) {
      try (StarlingNode node = StarlingNode.start()) {
        node.train(TrainingPlan.of(TrainingData.read(arguments[1])).model("tabular")).await();
      }
    } else {
      TrainedModel model = TrainedModel.open(Path.of(arguments[1]));
      for (int call = Integer.parseInt(arguments[2]); call > 0; call--) {
        model.predict(Map.of("x0", call % 7, "x1", call % 3, "shop", "s" + call % 9));
      }
    }
  }
}

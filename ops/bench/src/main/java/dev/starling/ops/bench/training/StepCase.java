package dev.starling.ops.bench.training;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.model.EmbeddingFit;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.ModelTraits;
import dev.starling.model.Models;

/**
 * The training step that the contenders of one comparison take.
 *
 * @param model as {@code --model} takes it, with all widths stated
 * @param isAdamW false for plain SGD
 */
record StepCase(String model, int batch, boolean isAdamW) {
  /** Creates the model, which the caller must close. All features count as numeric columns. */
  Model createModel(DataSet data) {
    ModelSpec spec = Models.parse(model);
    if (ModelTraits.of(model).embedsColumns()) {
      DataSchema schema =
          DataSchema.ofNumbers(
              "column", data.features(), Scale.NONE, Target.unnamed(data.classes()));
      spec = spec.withEmbeddings(EmbeddingFit.of(schema, data, true));
    }
    return spec.create(data.features(), data.classes(), batch);
  }

  /** Returns the learner's settings; AdamW has the defaults of {@code torch.optim.AdamW}. */
  LearnerSettings settings() {
    return isAdamW
        ? LearnerSettings.defaults()
            .withOptimizer(
                new OptimizerSettings(
                    OptimizerSettings.Rule.ADAM, StepSchedule.constant(0.001), 0.9, 0.01))
        : LearnerSettings.defaults();
  }
}

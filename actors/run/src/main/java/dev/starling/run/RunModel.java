package dev.starling.run;

import dev.starling.model.ModelSpec;
import dev.starling.model.Models;
import dev.starling.model.TorchLayout;
import dev.starling.model.TorchModel;
import dev.starling.model.TorchSpec;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.SavedModel;
import java.util.List;
import java.util.Optional;

/** Fits the architecture that {@code run.model} names to its run. Stateless. */
public final class RunModel {
  private RunModel() {}

  /**
   * Returns the architecture. A PyTorch module is made under the seed of the first weights, on
   * which its state outside θ may depend, as a pruning mask does.
   */
  public static ModelSpec of(RunDescription run, Optional<SavedModel> from) {
    ModelSpec named = Models.parse(run.model());
    if (!(named instanceof TorchSpec module)) {
      return named;
    }
    return module.withSeed(
        from.isPresent() && from.get().description().spec() instanceof TorchSpec saved
            ? saved.seed().orElse(0)
            : RandomStream.named(run.seed(), "init", 0).nextLong());
  }

  /**
   * Returns a start model with the θ of the run. That of a PyTorch model may have had another loss,
   * or the layout of release 0.8. Tensors that it lacks get their initial values.
   */
  static SavedModel asStartOf(RunDescription run, SavedModel saved) {
    if (!(of(run, Optional.of(saved)) instanceof TorchSpec spec)) {
      return saved;
    }
    ModelDescription before = saved.description();
    TorchLayout savedLayout;
    try (TorchModel model = (TorchModel) before.create(1)) {
      savedLayout = model.layout();
    }
    ModelDescription after =
        ModelDescription.of(before.starling(), before.model(), spec, before.data(), List.of());
    try (TorchModel model =
            spec.create(before.data().features(), before.data().target().classes().size(), 1);
        ParameterVector initial = ParameterVector.allocate(model.parameters())) {
      model.initialise(initial, spec.seed().orElse(0));
      float[] theta = initial.toArray();
      model.layout().copyCommonTensors(savedLayout, saved.theta(), theta);
      return new SavedModel(saved.file(), after.withProfile(before.profile()), theta);
    }
  }
}

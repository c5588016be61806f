package dev.starling.run;

import dev.starling.data.DataException;
import dev.starling.model.Models;
import dev.starling.python.PythonCode;
import dev.starling.saved.SavedModel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Opens the saved model for a warm start ({@code run.from}). Stateless. */
final class StartingModel {
  private StartingModel() {}

  /**
   * Returns the saved model; empty if the run has no warm start.
   *
   * @throws DataException if this node cannot open the model, or its architecture is not the run's
   */
  static Optional<SavedModel> of(RunDescription run, NodeData node) {
    if (run.from().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(RunInput.STARTING_MODEL.open(run, () -> open(run)));
    } catch (DataException fault) {
      if (node.node().isEmpty()) {
        throw fault;
      }
      throw new DataException(
          "node %s: %s; run.from has to name a model that the node has or can fetch"
              .formatted(node.node(), fault.getMessage()),
          fault);
    }
  }

  private static SavedModel open(RunDescription run) {
    SavedModel saved = SavedModel.open(Path.of(run.from()), run.model());
    requireKind(run, saved);
    return RunModel.asStartOf(run, saved);
  }

  private static void requireKind(RunDescription run, SavedModel saved) {
    String definition = saved.description().definition();
    // Networks are compared by definition, since the same one may come from different files.
    boolean isSame =
        (definition.isEmpty() || PythonCode.isNamedBy(saved.description().model()))
            ? Models.areInterchangeable(run.model(), saved.description().model())
            : Models.parse(run.model()).definition().equals(definition);
    if (!isSame) {
      throw new DataException(
          "%s is %s, and run.model is %s: a warm start needs the same architecture"
              .formatted(run.from(), saved.description().model(), run.model()));
    }
  }

  /** Returns a fingerprint by which nodes check that they have the same model; "" for none. */
  static String fingerprint(Optional<SavedModel> from) {
    return from.map(model -> ", from model %08x".formatted(Arrays.hashCode(model.theta())))
        .orElse("");
  }
}

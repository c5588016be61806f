package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.data.DataException;
import dev.starling.keys.Keys;
import dev.starling.saved.SavedModel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Lets a run that goes on from a saved model be of that model's kind, where nothing else is said of
 * its own.
 */
final class ModelBefore {
  private static final String FROM = "run.from";
  private static final String MODEL = "run.model";

  private ModelBefore() {}

  /** The settings, with the kind of the saved model if there is one. */
  static Config in(Settings settings) {
    String from = settings.text(FROM);
    boolean isSaid = !settings.shown(MODEL).equals(Keys.MODEL.defaultText());
    // Of a run that has ended the model before it may be gone; what was its kind is written there.
    if (from.isEmpty() || isSaid || !Files.exists(Path.of(from))) {
      return settings.config();
    }
    try {
      String model = SavedModel.open(Path.of(from)).kind();
      return settings.config().withValue(MODEL, ConfigValueFactory.fromAnyRef(model, from));
    } catch (DataException fault) {
      throw new RunConfigException(settings.place(FROM) + FROM + ": " + fault.getMessage(), fault);
    }
  }
}

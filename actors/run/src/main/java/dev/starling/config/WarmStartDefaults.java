package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.data.DataException;
import dev.starling.keys.Keys;
import dev.starling.saved.SavedModel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Defaults {@code run.model} to the architecture of the warm-start model in {@code run.from}. */
final class WarmStartDefaults {
  private static final String FROM = "run.from";
  private static final String MODEL = "run.model";

  private WarmStartDefaults() {}

  /** Returns the configuration, with the saved model's architecture if that default applies. */
  static Config in(Settings settings) {
    String from = settings.text(FROM);
    boolean isSaid = !settings.shown(MODEL).equals(Keys.MODEL.defaultText());
    // A finished run's warm-start model may have been deleted; its config.conf names the
    // architecture.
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

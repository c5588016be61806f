package dev.starling.ops.sites;

import dev.starling.config.SiteConfig;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.saved.SavedModel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The command line of a run among sites. */
public record SitesRequest(SiteConfig config, SiteSelection selection) {

  /** Returns the model to start from, if there is one. */
  Optional<SavedModel> start() {
    Optional<SavedModel> start = path(Keys.FROM).map(SavedModel::open);
    String saved = start.map(model -> model.description().model()).orElse("");
    String asked = config.forSites().getOrDefault(Keys.MODEL.name(), saved);
    if (start.isPresent() && !asked.equals(saved)) {
      throw new DataException(
          "%s is %s, and run.model is %s: a warm start needs the same architecture"
              .formatted(config.text(Keys.FROM), saved, asked));
    }
    return start;
  }

  /**
   * Returns the schema of the start model or of {@code --schema}; empty to merge one.
   *
   * @throws IllegalArgumentException if other options contradict the schema, or no target is named
   */
  Optional<AgreedSchema> declaredSchema(Optional<SavedModel> start) {
    Optional<AgreedSchema> ofFile = path(Keys.SCHEMA).map(SchemaJson::read);
    Optional<DataSchema> ofStart = start.map(saved -> saved.description().data());
    if (ofFile.isPresent()
        && ofStart.isPresent()
        && !asFile(ofStart.get()).equals(asFile(ofFile.get().data()))) {
      throw new DataException(
          "--from was trained with another schema than --schema: remove --schema");
    }
    Optional<AgreedSchema> declared = ofFile.or(() -> ofStart.map(AgreedSchema::of));
    if (declared.isEmpty() && config.text(Keys.TARGET).isEmpty()) {
      throw new IllegalArgumentException("--sites needs --target COLUMN, or --schema FILE");
    }
    declared.ifPresent(this::requireNoContradiction);
    return declared;
  }

  private static String asFile(DataSchema schema) {
    return SchemaJson.write(AgreedSchema.of(schema));
  }

  private void requireNoContradiction(AgreedSchema schema) {
    String typed = config.text(Keys.TARGET);
    String target = schema.data().target().name();
    if (!typed.isEmpty() && !typed.equals(target)) {
      throw new IllegalArgumentException(
          "--target is '%s', but the target of the schema is '%s'".formatted(typed, target));
    }
    if (Stream.of(Keys.WITHOUT, Keys.CATEGORICAL, Keys.TASK)
        .anyMatch(key -> !config.text(key).isEmpty())) {
      throw new IllegalArgumentException(
          "--without, --categorical and --task cannot change a schema: edit the schema instead");
    }
  }

  private Optional<Path> path(Key<?> key) {
    return Optional.of(config.text(key)).filter(text -> !text.isEmpty()).map(Path::of);
  }
}

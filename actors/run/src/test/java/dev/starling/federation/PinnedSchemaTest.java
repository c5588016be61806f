package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.Range;
import dev.starling.data.schema.SchemaJson;
import dev.starling.policy.RefusedException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PinnedSchemaTest {
  private static final String SCHEMA =
      """
      {"format": 2, "features": [{"name": "age", "range": [30, 65]}],
       "target": {"name": "ill", "classes": ["no", "yes"]}}
      """;

  @TempDir private Path folder;

  @Test
  void shouldKeepTheClassesAndRangesOfTheFirstSchema() {
    AgreedSchema first = SchemaJson.read(SCHEMA);
    assertThat(PinnedSchema.require(folder, first)).isEqualTo(first);

    AgreedSchema otherRange = new AgreedSchema(first.data(), Map.of("age", new Range(0, 40)));
    assertThat(PinnedSchema.require(folder, otherRange)).isEqualTo(first);
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> PinnedSchema.require(folder, SchemaJson.read(SCHEMA.replace("yes", "x"))))
        .withMessageContaining("privacy.schema");
  }
}

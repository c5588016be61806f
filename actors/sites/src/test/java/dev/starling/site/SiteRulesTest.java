package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.Range;
import dev.starling.data.schema.SchemaJson;
import dev.starling.policy.RefusedException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SiteRulesTest {
  private final MemoryDisk disk = new MemoryDisk(Path.of(""), () -> 0);
  private final AgreedSchema first = SchemaJson.read(MemoryDisk.SCHEMA);
  private final AgreedSchema otherClasses = SchemaJson.read(MemoryDisk.SCHEMA.replace("yes", "x"));

  @Test
  void shouldKeepTheClassesAndRangesOfTheFirstSchema() {
    assertThat(SiteRules.pinned(disk, first, true)).isEqualTo(first);

    AgreedSchema otherRange = new AgreedSchema(first.data(), Map.of("age", new Range(0, 40)));
    assertThat(SiteRules.pinned(disk, otherRange, true)).isEqualTo(first);
    assertThatThrownBy(() -> SiteRules.pinned(disk, otherClasses, false))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("privacy.schema");
  }

  @Test
  void shouldPinNoSchemaAtASiteWithoutABudget() {
    SiteRules.pinned(disk, first, false);

    assertThat(SiteRules.pinned(disk, otherClasses, false)).isEqualTo(otherClasses);
  }
}

package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.change.Behaviour;
import dev.starling.change.Change;
import dev.starling.data.frozen.ReadingVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionKeysTest {
  @TempDir Path folder;

  @Test
  void shouldWriteAutoInTheTemplateAndNumbersInARunDirectory() throws IOException {
    Path template = Files.writeString(folder.resolve("my.conf"), ConfigReference.hocon());

    assertThat(template).content().contains("  behaviour = auto\n", "  reading = auto\n");
    assertThat(RunConfig.load(Optional.of(template), List.of()).render())
        .contains("  behaviour = " + Behaviour.LATEST, "  reading = " + ReadingVersion.LATEST);
  }

  /** The pairs are those of the releases 0.3, 0.4 and 0.5. */
  @ParameterizedTest
  @CsvSource({"3, 3", "5, 4", "6, 5"})
  void shouldGiveAnExperimentTheReadingOfItsRelease(int behaviour, String reading) {
    assertThat(
            RunMigration.withDefaultsOf(new Behaviour(behaviour), List.of()).text("data.reading"))
        .isEqualTo(reading);
  }

  @Test
  void shouldAcceptEveryFormerDefault() {
    for (Change change : Change.values()) {
      change
          .formerDefaults()
          .forEach(
              (key, value) ->
                  assertThat(RunConfig.load(Optional.empty(), List.of(key + "=" + value)).text(key))
                      .as(change.description())
                      .isEqualTo(value));
    }
  }

  @Test
  void shouldSendSitesNothingAboutTheBestModelOrTheNewSchedules() {
    assertThat(new SiteConfig(Optional.empty(), List.of("run.keep-best=off")).forSites()).isEmpty();
    for (String setting :
        List.of(
            "run.keep-best = on", "steps.schedule = plateau", "steps.schedule = warmup-cosine")) {
      assertThatThrownBy(() -> new SiteConfig(Optional.empty(), List.of(setting.replace(" ", ""))))
          .hasMessageContaining(setting + ": does not apply among sites");
    }
  }

  @Test
  void shouldSendNoVersionToSites() {
    List<String> latest =
        List.of("run.behaviour=" + Behaviour.LATEST, "data.reading=" + ReadingVersion.LATEST);

    assertThat(new SiteConfig(Optional.empty(), latest).forSites()).isEmpty();
    assertThat(SiteConfig.load(Map.of(), 3, 3000, 5, false).describe().behaviour())
        .hasToString("6");
  }
}

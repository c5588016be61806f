package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataSeedTest {
  @TempDir Path folder;

  @Test
  void shouldFollowAnotherSeedWhenAStoredRunIsRepeated() throws IOException {
    RunConfig first = RunConfig.load(Optional.empty(), List.of("run.seed=3"));
    Path stored = Files.writeString(folder.resolve("config.conf"), first.render());

    assertThat(first.text("data.seed")).isEqualTo("auto");
    assertThat(first.describe().dataSeed()).isEqualTo(3);
    assertThat(RunConfig.load(Optional.of(stored), List.of("run.seed=4")).describe().dataSeed())
        .isEqualTo(4);
  }

  @Test
  void shouldNotTravelToSites() {
    assertThat(new SiteConfig(Optional.empty(), List.of("data.seed=auto")).forSites()).isEmpty();
    assertThatThrownBy(() -> new SiteConfig(Optional.empty(), List.of("data.seed=1")))
        .hasMessageContaining("data.seed = 1: does not apply among sites");
  }
}

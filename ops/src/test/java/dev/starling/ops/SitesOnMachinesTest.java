package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Types the tutorial's commands for sites into a shell, with a network namespace per machine. */
@Tag("system")
@Tag("concurrent")
class SitesOnMachinesTest {
  private static final List<String> SITES = List.of("north", "south", "east");
  private static final long SEED = 1;
  private static final int ROWS = 300;

  @TempDir private Path folder;

  @Test
  void shouldGiveEachSiteAVerdictAndAPersonalModel() throws Exception {
    ManualPage page = ManualPage.named("tutorial-sites");
    Random random = new Random(SEED);
    for (String site : SITES) {
      Path directory = Files.createDirectory(folder.resolve(site));
      writeTable(directory.resolve("train.csv"), random);
      writeTable(directory.resolve("test.csv"), random);
    }
    // SitesTutorialTest types the commands that make certificates, each of which starts a JVM.
    try (Federation parties = new Federation(folder)) {
      SITES.forEach(site -> parties.certify(site, "site"));
    }
    List<String> commands = page.section("Three sites on three machines").blocks("");
    String script =
        String.join(
            "\n",
            "source '" + Path.of("src/test/bash/sites").toAbsolutePath() + "'",
            page.blocks("sh").get(0),
            "machines north south east alice",
            commands
                .get(0)
                .replaceAll("(?m)^starling node --site (\\w+)", "terminal ip netns exec $1 $0"),
            "await_sites",
            "ip netns exec alice " + commands.get(1),
            "for site in north south east; do await compgen -G \"$site/runs/*/report.html\"; done");

    new ManualShell(folder).runIsolated(script.replace("10.0.0.", "203.0.113."));

    for (String site : SITES) {
      try (Stream<Path> runs = Files.list(folder.resolve(site).resolve("runs"))) {
        Path run = runs.filter(Files::isDirectory).findFirst().orElseThrow();
        JsonNode report = new JsonMapper().readTree(run.resolve("report.json").toFile());
        assertThat(page.spans())
            .as("seed %d", SEED)
            .contains(report.at("/verdict/outcome").asString());
        assertThat(run.resolve("personal/model.onnx")).isNotEmptyFile();
      }
    }
  }

  private static void writeTable(Path file, Random random) throws IOException {
    StringBuilder text = new StringBuilder("Humidity,Wind,late\n");
    for (int row = 0; row < ROWS; row++) {
      int humidity = random.nextInt(100);
      text.append(humidity)
          .append(random.nextBoolean() ? ",N," : ",S,")
          .append(humidity + random.nextInt(60) > 90 ? "Yes\n" : "No\n");
    }
    Files.writeString(file, text);
  }
}

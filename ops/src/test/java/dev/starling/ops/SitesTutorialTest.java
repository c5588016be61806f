package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Types the commands of docs/tutorial-sites.md and the VPN recipe of docs/sites.md into a shell.
 */
@Tag("system")
@Tag("concurrent")
class SitesTutorialTest {
  private static final List<String> SITES = List.of("east", "north", "south");
  private static final ManualPage TUTORIAL = ManualPage.named("tutorial-sites");

  /** Defines the functions that the scripts below call. */
  private static final String PRELUDE =
      "source '" + Path.of("src/test/bash/sites").toAbsolutePath() + "'\n";

  @TempDir private Path folder;

  /** Generated tables stand in for the tutorial's download. */
  @Test
  void shouldEndWithVerdictsReportsAndAPersonalModelAsTheTutorialSays() throws Exception {
    List<String> commands = TUTORIAL.blocks("");
    // SitesOnMachinesTest types the last two.
    assertThat(commands).hasSize(5);

    String output =
        new ManualShell(folder)
            .runIsolated(
                PRELUDE
                    + "write_tables late 400\n"
                    + String.join("", TUTORIAL.blocks("sh"))
                    + commands.get(0).replaceAll("(?m)^starling", "terminal $0")
                    + "await_sites\n"
                    + commands.get(1)
                    + "await_reports\n"
                    + commands.get(2));

    requireOneModel("together", "alice");
    for (String site : SITES) {
      assertThat(output).containsPattern(site + ": (gained|harmed|no clear difference): ");
    }
    assertThat(folder.resolve("together/report.html")).isNotEmptyFile();
    assertThat(Files.readAllLines(folder.resolve("predictions.csv"))).hasSize(401);
  }

  @Test
  @Tag("long")
  void shouldTrainThroughAnOpenVpnHubThatIsCutOffInMidRun() throws Exception {
    ManualPage page = ManualPage.named("sites").section("Sites behind firewalls");
    Path hub = Files.createDirectory(folder.resolve("hub"));
    Files.writeString(hub.resolve("hub.conf"), page.blocks("conf").get(0));
    Files.writeString(hub.resolve("start"), page.blocks("sh").get(0));
    Files.writeString(folder.resolve("vpn.conf"), page.blocks("conf").get(1));
    Files.writeString(folder.resolve("commands"), page.blocks("").get(0));

    new ManualShell(folder)
        .runIsolated(
            PRELUDE
                + "write_tables disease 80\n"
                + TUTORIAL.blocks("sh").get(1)
                + "train_through_hub\n",
            "nft",
            "openssl",
            "openvpn");

    assertThat(folder.resolve("unreachable.txt"))
        .content()
        .contains(
            "this site cannot be reached from outside", "docs/sites.md#sites-behind-firewalls");
    for (JsonNode site : requireOneModel("together", "alice").path("sites")) {
      // The cut lasts 8 s, and a site notices it after 2 s.
      assertThat(site.path("waitedSeconds").asDouble()).as("%s", site).isGreaterThan(3);
    }
  }

  /** Checks that all sites and the submitter have one good model, and returns sites.json. */
  private JsonNode requireOneModel(String out, String submitter) throws IOException {
    JsonNode results = read(folder.resolve(out).resolve("sites.json"));
    assertThat(results.path("mixed")).map(JsonNode::asString).isEqualTo(SITES);
    assertThat(results.path("sites")).hasSameSizeAs(SITES);
    assertThat(results.at("/all/together/rocAuc").asDouble()).isGreaterThan(0.85);
    for (String site : SITES) {
      Path run = folder.resolve(site).resolve("runs").resolve(results.path("run").asString());
      assertThat(run.resolve("model.npy"))
          .hasSameBinaryContentAs(folder.resolve(out).resolve("model.npy"));
      assertThat(read(run.resolve("report.json")).path("submitter").asString())
          .isEqualTo(submitter);
    }
    return results;
  }

  private static JsonNode read(Path file) throws IOException {
    return new JsonMapper().readTree(file.toFile());
  }
}

package dev.starling.ops.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.Capture;
import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class TopologyCommandTest {
  @TempDir private Path folder;

  @Test
  void shouldListTheGraphsThatThereAre() {
    assertThat(Capture.of("topology").out().lines())
        .hasSizeGreaterThan(20)
        .anyMatch(line -> line.matches("grid\\[:ROWS\\] +rows and columns.*"))
        .anyMatch(line -> line.matches("edges:FILE +lines .*"));
  }

  @Test
  void shouldTellHowAGraphMixes() {
    assertThat(Capture.of("topology", "torus").out())
        .startsWith(
            """
            graph       torus, 16 learners
            neighbours  4 each
            edges       undirected, with symmetric weights; doubly stochastic (preserves the mean model)
            rounds      static graph
            exact mean  never
            spread      at most 60.0 % remains after a round (spectral gap 0.40); a millionth after about 28
            """);
    assertThat(Capture.of("topology", "base-graph", "--learners", "7").out())
        .contains(
            "0 to 1 each per synchronous round, 2 to 3 when asynchronous", "after 5 rounds\n");
    assertThat(Capture.of("topology", "ceca", "--learners", "7").out())
        .contains("edges       directed;", "after 3 rounds, with two vectors per learner");
  }

  /** A ring has the staleness r·n/(2λ). */
  @Test
  void shouldGiveTheGossipRateThatATargetNeeds() throws IOException {
    String line = "topology ring --learners 12 --staleness-target 2 --update-rate 20";

    assertThat(Capture.of(line.split(" ")).out())
        .endsWith(
            """
            staleness   6.00·r/λ updates at update rate r and gossip rate λ (exact)
            gossip rate λ = 60.0 per second for a mean staleness of 2.00 at r = 20.0 per second
            """);
    JsonNode root =
        new ObjectMapper().readTree(Capture.of((line + " --format json").split(" ")).out());
    assertThat(root.at("/staleness/requiredGossipRate").asDouble()).isCloseTo(60, within(1e-9));
  }

  @Test
  void shouldPrintNothingButJsonWhenAsked() throws IOException {
    Capture answer =
        Capture.of("topology", "one-peer-exponential", "--learners", "12", "--format", "json");

    JsonNode root = new ObjectMapper().readTree(answer.out());
    assertThat(root.get("directed").asBoolean()).isTrue();
    assertThat(root.get("symmetric").asBoolean()).isFalse();
    assertThat(root.get("neighbours").get("max").asInt()).isEqualTo(4);
    assertThat(root.get("period").asInt()).isEqualTo(4);
    assertThat(root.has("exactAfterRounds")).isFalse();
    assertThat(root.get("rho").asDouble()).isCloseTo(0.209129, within(1e-6));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "one-peer-exponential --learners 12 --exact | nearest that do are 8 and 16",
        "k-peer-exponential:2 --learners 10 --exact | nearest that do are 9 and 12",
        "ring --exact | comes near the mean of 16 learners and never meets it; base-graph does",
        "hypercube --learners 6 | a hypercube has 2^τ learners, not 6; nearest are 4 and 8",
        "hyper-hypercube:2 --learners 7 | factors up to K + 1 = 3, not 7; nearest are 6 and 8",
        "ceca:1 --learners 9 | pairs need an even number of learners, not 9; nearest are 8 and 10",
        "grid:3 --learners 16 | n must be a multiple of 3 rows, not 16; nearest are 15 and 18",
        "torsu | there is no topology 'torsu' (did you mean torus?); choose complete",
        "ring --learners 0 | a topology needs at least 1 learner, was 0",
        "ring --staleness-target 0 | --staleness-target must be above 0, was 0",
        "ring --out ring.gif | --out must end in .svg or .png, was ring.gif",
        "ring --learners 300 --out ring.svg | a plot shows at most 256 learners, not 300"
      })
  void shouldSayWhatWouldWorkInstead(String line, String part) {
    Capture answer = Capture.of(("topology " + line).split(" "));

    assertThat(answer.exit()).isEqualTo(ExitCode.USAGE);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.err()).contains(part);
  }

  @ParameterizedTest
  @CsvSource({"grid,6", "ring,1", "star,2", "one-peer-exponential,12", "od-equidyn,5"})
  void shouldDrawIt(String name, String learners) throws IOException {
    Path svg = folder.resolve("deep/graph.svg");
    Path png = folder.resolve("graph.png");

    for (Path file : new Path[] {svg, png}) {
      Capture answer =
          Capture.of("topology", name, "--learners", learners, "--out", file.toString());
      assertThat(answer.exit()).as(answer.err()).isEqualTo(ExitCode.OK);
    }
    assertThat(Files.readString(svg))
        .startsWith("<svg")
        .contains("<circle", name + ", " + learners);
    assertThat(Files.readAllBytes(png)).startsWith(0x89, 'P', 'N', 'G');
  }
}

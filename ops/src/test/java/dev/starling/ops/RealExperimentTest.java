package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class RealExperimentTest {

  private static final String FILE =
      """
      claim = c, refuted-by = r, engine = learners, measure = [staleness], seeds = 1
      sweep {
        run { learners = 8, model = linear, updates = 0, seconds = 3 }
        data { source = "synthetic:two-means?samples=400", split = iid }
        clock { kind = paced, update-rate = 20 }
        gossip { capacity = fixed, rate = 20 }
      }
      arms = [
        { label = simulated, trial.time = virtual, network.loss = 1 }
        { label = lossy, network.loss = 1 }
        { label = overloaded, clock.update-rate = 1e8, run.seconds = 1 }
      ]
      """;

  @TempDir Path folder;

  @Test
  void shouldRunRealPointsBesideSimulatedOnesAndMarkThoseThatMissTheirRates() throws IOException {
    String file = Files.writeString(folder.resolve("mine.conf"), FILE).toString();
    Path out = folder.resolve("out");

    Capture run = Capture.ofChildJvm(folder, "experiment", file, "--jvms=2", "--out=" + out);

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.err()).containsOnlyOnce("missed its rates").containsOnlyOnce("2 JVMs with");
    // Without any push, a learner lacks about half of another's 60 updates, and not 2.6.
    assertThat(run.out())
        .containsPattern("simulated .*staleness +1 +[1-5]\\d\\.")
        .containsPattern("lossy .*staleness +1 +[1-5]\\d\\.")
        .containsPattern("overloaded .*staleness +0 of 1 +– .*MISSED RATES");
    assertThat(out.resolve("results.md")).content().containsOnlyOnce("(missed rates)");

    Capture other = Capture.of("experiment", file, "--jvms=3", "--out=" + out);

    assertThat(other.code()).isNotZero();
    assertThat(other.err()).contains("--jvms or --cluster", "has changed");
  }
}

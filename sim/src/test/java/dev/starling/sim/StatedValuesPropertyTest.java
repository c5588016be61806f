package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.DerivedValue;
import dev.starling.config.RunConfig;
import dev.starling.keys.Keys;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stating a derived value, other than the length, changes no bit of a simulated run. */
class StatedValuesPropertyTest {
  private static final long SEED = Long.getLong("starling.fuzz.seed", 1);

  /** The second run of each source draws one setting from each list. */
  private static final List<List<String>> SETTINGS =
      List.of(
          List.of("run.learners=1", "run.learners=2", "run.learners=3"),
          List.of("algorithm.name=auto", "algorithm.name=gossip", "algorithm.name=primal-gossip"),
          List.of(
              "steps.size=0.02", "steps.momentum=0.5", "steps.optimizer=adam", "steps.batch=8"));

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data.source=@/table.csv run.model=mlp:4",
        "data.source=@/table.csv run.model=tabular:4",
        "data.source=@/table.csv run.model=logistic data.split=dirichlet:0.5",
        "data.source=@/words.svm run.model=logistic",
        "data.source=synthetic:linear?samples=200&features=4 run.model=linear data.split=iid"
      })
  void shouldGiveTheSameBits(String source) throws IOException {
    Random random = new Random(SEED + source.hashCode());
    writeData(random);
    List<String> plain =
        List.of(("run.mean-updates=10 " + source.replace("@", folder.toString())).split(" ", -1));
    List<String> drawn = new ArrayList<>(plain);
    SETTINGS.forEach(choices -> drawn.add(choices.get(random.nextInt(choices.size()))));

    for (List<String> given : List.of(plain, drawn)) {
      RunConfig config = RunConfig.load(Optional.empty(), given);
      List<Long> expected = hashes(config);
      assertThat(config.derived()).hasSizeGreaterThan(10);
      for (DerivedValue value : config.derived()) {
        if (!value.key().equals(Keys.UPDATES.name())) {
          List<String> stated =
              Stream.concat(given.stream(), Stream.of(value.key() + "=" + value.value())).toList();
          assertThat(hashes(RunConfig.load(Optional.empty(), stated)))
              .as("seed %d: %s", SEED, stated)
              .isEqualTo(expected);
        }
      }
    }
  }

  private void writeData(Random random) throws IOException {
    List<String> table = new ArrayList<>(List.of("a,b,y"));
    List<String> words = new ArrayList<>();
    for (int row = 0; row < 200; row++) {
      table.add(random.nextGaussian() + "," + random.nextGaussian() + "," + row % 2);
      words.add(row % 2 + " " + (1 + random.nextInt(150)) + ":0.6 200:0.8");
    }
    Files.write(folder.resolve("table.csv"), table);
    Files.write(folder.resolve("words.svm"), words);
  }

  private static List<Long> hashes(RunConfig config) {
    RunDescription run = config.describe("test");
    VirtualOutcome outcome =
        VirtualRun.run(
            RunAssembly.open(run),
            VirtualOptionsReader.read(config.virtual(), run),
            VirtualRunListener.NONE);
    return List.of(outcome.traceHash(), outcome.parameterHash());
  }
}

package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.random.RandomStream;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trains on bags of words, most of them rare, in virtual time. */
class SparseTrainingTest {
  private static final long SEED = 3;
  private static final int SPAM_WORDS = 60;

  @TempDir private Path folder;

  /** Always predicting the majority class scores 87.5 %. */
  @ParameterizedTest
  @ValueSource(strings = {"logistic", "softmax"})
  void shouldFindSpamWithTheDefaultsOfALinearModel(String model) throws IOException {
    RunConfig config =
        RunConfig.load(
            Optional.empty(),
            List.of(
                "data.source=" + messages(),
                "run.model=" + model,
                "run.updates=400",
                "run.seed=" + SEED));
    RunDescription run = config.describe("sparse");
    RunAssembly assembly = RunAssembly.open(run);

    VirtualOutcome outcome =
        VirtualRun.run(
            assembly, VirtualOptionsReader.read(config.virtual(), run), VirtualRunListener.NONE);

    assertThat(assembly.data().train().isSparse()).isTrue();
    assertThat(outcome.measured().test())
        .as("seed %d", SEED)
        .hasSize(4)
        .allSatisfy(score -> assertThat(score.accuracy()).isGreaterThanOrEqualTo(0.96));
  }

  /** Writes rows of 16 words and norm 1. Every eighth row has 4 words that only spam uses. */
  private Path messages() throws IOException {
    RandomStream random = RandomStream.named(SEED, "messages", 0);
    List<String> lines = new ArrayList<>();
    for (int row = 0; row < 1_600; row++) {
      boolean isSpam = row % 8 == 0;
      SortedSet<Integer> words = new TreeSet<>();
      while (isSpam && words.size() < 4) {
        words.add(1 + random.nextInt(SPAM_WORDS));
      }
      while (words.size() < 16) {
        words.add(SPAM_WORDS + (int) StrictMath.pow(4_000, random.nextDouble()));
      }
      StringBuilder line = new StringBuilder(isSpam ? "+1" : "-1");
      words.forEach(word -> line.append(' ').append(word).append(":0.25"));
      lines.add(line.toString());
    }
    return Files.write(folder.resolve("messages.svm"), lines);
  }
}

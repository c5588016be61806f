package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluation preprocesses the run's data and other data as the model's description specifies. */
class EvaluateEndToEndTest {
  private static final int ROWS = 120;

  @TempDir private static Path folder;
  private static Path run;
  private static Path plants;

  @BeforeAll
  static void train() throws IOException {
    StringBuilder text = new StringBuilder("height,colour,kind\n");
    for (int i = 0; i < ROWS; i++) {
      text.append(
          List.of("1.%d,red,oak\n", "2.%d,blue,elm\n", "3.%d,red,fir\n").get(i % 3).formatted(i));
    }
    plants = Files.writeString(folder.resolve("plants.csv"), text);
    run = folder.resolve("run");
    Capture trained =
        Capture.of(
            "simulate",
            "--data",
            plants.toString(),
            "--learners",
            "2",
            "--model",
            "softmax",
            "--updates",
            "100",
            "--no-bounds",
            "--quiet",
            "--out",
            run.toString());
    assertThat(trained.exit()).as(trained.err()).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldEvaluateOnTheHeldOutDataOfTheRun() {
    String held = evaluated();
    assertThat(held).contains("(softmax): accuracy ", "on 24 samples of " + plants + " test");
    assertThat(evaluated("--data", plants.toString())).isEqualTo(held);
    assertThat(evaluated("--part", "validation")).contains("on 12 samples of");
  }

  @Test
  void shouldSayThatTheDataHaveChangedSinceTheRun() throws IOException {
    assertThat(Capture.of("evaluate", run.toString()).err()).isEmpty();
    String before = Files.readString(plants);
    try {
      Files.writeString(plants, before + "1.5,red,oak\n");
      assertThat(Capture.of("evaluate", run.toString()).err())
          .startsWith("starling: the data have changed since the run")
          .contains(": 121 samples of 3 features", " now, and 120 samples of 3 features");
    } finally {
      Files.writeString(plants, before);
    }
  }

  @Test
  void shouldEvaluateOnAllRowsOfAnotherFileWithFewerClassesAndColumnsInAnyOrder()
      throws IOException {
    Path other =
        Files.writeString(
            folder.resolve("other.csv"), "note,kind,colour,height\na,oak,red,1.2\nb,oak,red,1.4\n");
    assertThat(evaluated("--data", other.toString())).contains("on 2 samples of " + other);
  }

  @Test
  void shouldNameAClassThatItDoesNotKnow() throws IOException {
    Path other =
        Files.writeString(
            folder.resolve("unknown.csv"), "height,colour,kind\n1,red,oak\n2,red,ash\n");
    Capture refused = Capture.of("evaluate", run.toString(), "--data", other.toString());
    assertThat(refused.exit()).isEqualTo(ExitCode.DATA);
    assertThat(refused.err().strip())
        .endsWith("row 3 has the label 'ash'; the classes are elm, fir, oak");
  }

  @Test
  void shouldGiveTheSameScoreWithoutADescriptionOfTheModel() throws IOException {
    Path old = Files.createDirectory(folder.resolve("old"));
    Files.copy(run.resolve("model.npy"), old.resolve("model.npy"));
    Files.copy(run.resolve("config.conf"), old.resolve("config.conf"));
    assertThat(evaluated().replace(run.toString(), ""))
        .isEqualTo(
            Capture.of("evaluate", old.resolve("model.npy").toString())
                .out()
                .replace(old.resolve("model.npy").toString(), ""));
  }

  private static String evaluated(String... options) {
    Capture evaluation =
        Capture.of(
            Stream.concat(Stream.of("evaluate", run.toString()), Arrays.stream(options))
                .toArray(String[]::new));
    assertThat(evaluation.exit()).as(evaluation.err()).isEqualTo(ExitCode.OK);
    return evaluation.out();
  }
}

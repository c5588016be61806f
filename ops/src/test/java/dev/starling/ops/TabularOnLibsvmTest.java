package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TabularOnLibsvmTest {
  @TempDir Path folder;

  @Test
  void shouldRefuseSparseRowsAndTrainOnceTheyAreDense() throws IOException {
    Path file =
        Files.write(
            folder.resolve("rows.svm"),
            IntStream.range(0, 200)
                .mapToObj(row -> "%d %d:1 %d:2".formatted(row % 2, 1 + row % 2, 3 + row % 97))
                .toList());

    assertThat(simulate(file.toString()).err())
        .contains("the data are sparse; add ?scale=standard");
    Capture dense = simulate(file + "?scale=standard");
    assertThat(dense.exit()).as(dense.err()).isEqualTo(ExitCode.OK);
    Capture predicted = Capture.of("predict", folder.resolve("run").toString(), file.toString());
    assertThat(predicted.out()).as(predicted.err()).hasLineCount(201);
  }

  private Capture simulate(String data) {
    String command =
        "simulate --data %s --model tabular:4 --learners 1 --batch 32 --updates 100 --no-baselines"
            + " --set output.report=false --out %s";
    return Capture.of(command.formatted(data, folder.resolve("run")).split(" "));
  }
}

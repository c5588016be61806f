package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nd4j.linalg.factory.Nd4j;

final class BlasThreadsTest {
  /** A program that uses Starling first, and ND4J after it. */
  static final class Program {
    private Program() {}

    public static void main(String[] arguments) {
      ParameterVector.allocate(1).close();
      Nd4j.create(new float[3]).close();
      if (Kernels.blasThreads() != 1) {
        throw new AssertionError("BLAS has " + Kernels.blasThreads() + " threads");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepOneThreadWhenAProgramStartsNd4jLater(boolean isTold) throws Exception {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Program.class.getName());
    java.environment().keySet().removeAll(List.of("OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS"));
    if (isTold) {
      java.environment().put("OMP_NUM_THREADS", "1");
    }

    Process program = java.redirectErrorStream(true).start();
    String said = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(program.waitFor()).as(said).isZero();
  }
}

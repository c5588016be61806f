package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nd4j.linalg.factory.Nd4j;

/** OpenBLAS is loaded once per process, so each case starts a program of its own. */
final class OpenBlasTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  /** A program that uses Starling, and with an argument starts ND4J in between. */
  static final class Program {
    private Program() {}

    public static void main(String[] arguments) throws Exception {
      try (ParameterVector x = ParameterVector.allocate(1);
          ParameterVector y = ParameterVector.allocate(1)) {
        if (arguments.length > 0) {
          Nd4j.create(new float[3]).close();
        }
        Kernels.axpy(1, x, y);
      }
      System.out.println("kernels " + OpenBlas.kernels() + ", threads " + Kernels.blasThreads());
      System.out.println("children see");
      new ProcessBuilder("printenv", OpenBlas.VARIABLE).inheritIO().start().waitFor();
    }
  }

  @Test
  void shouldLoadTheFastestKernelsWithoutNd4jAndLeaveTheEnvironmentAsItWas() throws Exception {
    KernelSet fastest = KernelSet.fastest(Processor.here()).orElse(null);
    assumeTrue(fastest != null, "platform: needs AVX2");
    String withoutBackend =
        Arrays.stream(CLASS_PATH.split(File.pathSeparator, -1))
            .filter(entry -> !entry.contains("nd4j-native"))
            .collect(Collectors.joining(File.pathSeparator));

    assertThat(run(withoutBackend, Map.of()))
        .endsWith("kernels " + fastest.coreName() + ", threads 1\nchildren see\n");
  }

  @Test
  void shouldLetTheUsersVariableWin() throws Exception {
    assumeTrue(KernelSet.NEHALEM.missingOn(Processor.here()).isEmpty(), "platform: needs x86-64");

    assertThat(run(CLASS_PATH, Map.of(OpenBlas.VARIABLE, "NEHALEM")))
        .contains("kernels Nehalem,")
        .endsWith("children see\nNEHALEM\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldComputeOnOneThreadWhenAProgramStartsNd4jLater(boolean isTold) throws Exception {
    assertThat(run(CLASS_PATH, isTold ? Map.of("OMP_NUM_THREADS", "1") : Map.of(), "nd4j"))
        .contains(", threads 1\n");
  }

  private static String run(String classPath, Map<String, String> variables, String... arguments)
      throws Exception {
    return run(Program.class, classPath, variables, arguments);
  }

  /** Runs a class in a new JVM, requires success, and returns the output. */
  static String run(
      Class<?> main, String classPath, Map<String, String> variables, String... arguments)
      throws Exception {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classPath,
            main.getName());
    java.command().addAll(List.of(arguments));
    java.environment()
        .keySet()
        .removeAll(List.of("OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", OpenBlas.VARIABLE));
    java.environment().putAll(variables);
    Process program = java.redirectErrorStream(true).start();
    String said = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(program.waitFor()).as(said).isZero();
    return said;
  }
}

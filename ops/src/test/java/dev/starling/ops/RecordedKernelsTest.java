package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.starling.params.KernelSet;
import dev.starling.params.OpenBlas;
import dev.starling.params.Processor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stored results of other BLAS kernels than the fastest. A JVM loads only one set of kernels. */
@Tag("system")
@Tag("concurrent")
class RecordedKernelsTest {
  private static final String OLDER = "Sandybridge";
  private static final String UNSET = "";

  @TempDir private Path folder;

  @BeforeEach
  void requireTwoSetsOfKernels() {
    assumeTrue(KernelSet.HASWELL.missingOn(Processor.here()).isEmpty(), "platform: needs AVX2");
  }

  @Test
  void shouldReplayWithTheRecordedKernelsUnlessTheUserNamesOthers() throws Exception {
    starling(
        0,
        OLDER,
        "simulate --data digits --model mlp:16 --learners 2 --updates 20 --no-bounds --out run"
            + " --set output.report=false");
    assertThat(folder.resolve("run/versions.txt")).content().contains("blas-kernels " + OLDER);

    assertThat(starling(0, UNSET, "replay run")).doesNotContain("warning");
    assertThat(starling(1, "Haswell", "replay run"))
        .contains("kernels " + OLDER + ", but OPENBLAS_CORETYPE is set", "parameters differ");
  }

  @Test
  void shouldContinueAnExperimentWithTheKernelsOfItsFirstRuns() throws Exception {
    Files.writeString(
        folder.resolve("tiny.conf"),
        """
        claim = c
        refuted-by = r
        engine = learners
        measure = worst-accuracy
        seed = 1
        sweep { run { learners = 2, model = lenet, updates = 2 }, data.source = digits }
        arms = [{ label = a }]
        """);
    starling(0, OLDER, "experiment tiny.conf --seeds 1");
    assertThat(folder.resolve("runs/tiny/blas-kernels.txt")).hasContent("blas-kernels " + OLDER);

    assertThat(starling(0, UNSET, "experiment tiny.conf --seeds 2")).doesNotContain("warning");
  }

  private String starling(int exitCode, String kernels, String arguments) throws Exception {
    ProcessBuilder java = new ProcessBuilder(StarlingJvm.command("-Djava.awt.headless=true"));
    java.command().addAll(List.of(arguments.split(" ", -1)));
    java.environment().put(OpenBlas.VARIABLE, kernels);
    Process process = java.directory(folder.toFile()).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isEqualTo(exitCode);
    return said;
  }
}

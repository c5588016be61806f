package dev.starling.ops.resume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResumedEncodingTest {
  @TempDir Path folder;

  @BeforeEach
  void writeAPolishTable() throws IOException {
    String table = "x,size\n" + "1.5,duży\n2.5,mały\n".repeat(50);
    Files.writeString(folder.resolve("t.csv"), table, Charset.forName("windows-1250"));
  }

  @Test
  void shouldFindTheCodePageThatGivesTheStoredFingerprint() {
    String stored = RunAssembly.open(run("windows-1250")).description().data().fingerprint();

    RunDescription restored = ResumedEncoding.restore(run("").withDataFingerprint(stored));

    assertThat(RunAssembly.open(restored).data().schema().target().classes())
        .containsExactly("duży", "mały");
  }

  @Test
  void shouldLeaveARunWhoseDataHaveChangedToBeRefused() {
    RunDescription run = run("").withDataFingerprint("other data");

    assertThat(ResumedEncoding.restore(run)).isEqualTo(run);
  }

  private RunDescription run(String encoding) {
    List<String> keys =
        List.of(
            "data.source=" + folder.resolve("t.csv"),
            "data.encoding=" + encoding,
            "run.learners=2",
            "run.model=logistic");
    return RunConfig.load(Optional.empty(), keys).describe("r");
  }
}

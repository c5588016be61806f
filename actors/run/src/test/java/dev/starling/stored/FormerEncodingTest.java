package dev.starling.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerEncodingTest {
  @TempDir Path folder;

  @BeforeEach
  void writeAPolishTable() throws IOException {
    String table = "x,size\n" + "1.5,duży\n2.5,mały\n".repeat(50);
    Files.writeString(folder.resolve("t.csv"), table, Charset.forName("windows-1250"));
  }

  @Test
  void shouldFindTheCodePageThatGivesTheStoredFingerprint() {
    String stored = RunAssembly.open(run("windows-1250")).description().data().fingerprint();

    RunDescription restored =
        FormerEncoding.restore(RunDirectory.at(folder), run("").withDataFingerprint(stored));

    assertThat(RunAssembly.open(restored).data().schema().target().classes())
        .containsExactly("duży", "mały");
  }

  @Test
  void shouldFindTheCodePageThatGivesTheSpellingsOfTheModel() throws IOException {
    RunDirectory directory = RunDirectory.at(folder);
    ModelDescription model =
        ModelDescription.of(
            "0.7.0", "logistic", RunAssembly.open(run("windows-1250")).data().schema());
    Files.writeString(directory.modelDescription(), ModelJson.write(model));

    assertThat(
            RunAssembly.open(FormerEncoding.restore(directory, run("")))
                .data()
                .schema()
                .target()
                .classes())
        .containsExactly("duży", "mały");
  }

  @Test
  void shouldLeaveARunWhoseDataHaveChangedToBeRefused() {
    RunDescription run = run("").withDataFingerprint("other data");

    assertThat(FormerEncoding.restore(RunDirectory.at(folder), run)).isEqualTo(run);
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

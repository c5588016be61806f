package dev.starling.ops.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.RunLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunShelfTest {
  @TempDir private Path folder;

  private RunShelf shelf;

  @BeforeEach
  void keepThreeRuns() {
    for (String name : new String[] {"20261219-202917-seed7", "20261219-210200-seed7", "seed"}) {
      RunDirectory.create(folder, name).openMetrics().close();
    }
    shelf = new RunShelf(folder);
  }

  @Test
  void shouldFindARunByAnyPartThatNoOtherHas() {
    assertThat(shelf.find("2029")).hasFileName("20261219-202917-seed7");
    assertThat(shelf.find("seed")).as("a whole name").hasFileName("seed");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> shelf.find("seed7"))
        .withMessage("'seed7' may mean 2 runs: 20261219-202917-seed7, 20261219-210200-seed7");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> shelf.find("plants"))
        .withMessageContaining("there is no run 'plants'");
  }

  @Test
  void shouldRemoveByWholeNamesAndPartsOfTheTimeOnly() {
    RunDirectory.create(folder, "plants-big").openMetrics().close();
    assertThat(shelf.findToRemove("2029")).hasFileName("20261219-202917-seed7");
    assertThat(shelf.findToRemove("seed")).hasFileName("seed");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> shelf.findToRemove("plants"))
        .withMessageContaining("there is no run 'plants'")
        .withMessageContaining("whole name");
  }

  @Test
  void shouldKnowARunThatIsUnderWayByItsLock() throws IOException {
    RunDirectory directory = RunDirectory.at(folder.resolve("seed"));
    Files.createFile(directory.lock());
    assertThat(shelf.get("seed").isUnderWay()).as("a file that was left behind").isFalse();
    try (RunLock held = RunLock.take(directory)) {
      assertThat(shelf.get("seed").isUnderWay()).isTrue();
    }
    assertThat(shelf.get("seed").isUnderWay()).isFalse();
    assertThat(directory.lock()).doesNotExist();

    RunDirectory fresh = RunDirectory.create(folder.resolve("fresh"));
    Files.createFile(fresh.lock());
    assertThat(RunDirectory.create(fresh.root()).root()).isEqualTo(fresh.root());
  }

  @Test
  void shouldForgetARunThatIsRemoved() {
    shelf.get("2029").remove();
    assertThat(shelf.all())
        .extracting(KeptRun::name)
        .doesNotContain("20261219-202917-seed7")
        .hasSize(2);
  }
}

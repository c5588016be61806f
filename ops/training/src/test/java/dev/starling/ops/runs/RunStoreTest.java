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
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RunStoreTest {
  @TempDir private Path folder;

  private RunStore store;

  @BeforeEach
  void keepThreeRuns() {
    for (String name : new String[] {"20261219-202917-seed7", "20261219-210200-seed7", "seed"}) {
      RunDirectory.create(folder.resolve(name)).openMetrics().close();
    }
    store = new RunStore(folder);
  }

  @Test
  void shouldFindARunByAnyPartThatNoOtherHas() {
    assertThat(store.find("2029")).hasFileName("20261219-202917-seed7");
    assertThat(store.find("seed")).as("a whole name").hasFileName("seed");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> store.find("seed7"))
        .withMessage("'seed7' matches 2 runs: 20261219-202917-seed7, 20261219-210200-seed7");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> store.find("plants"))
        .withMessageContaining("there is no run 'plants'");
  }

  @Test
  void shouldRemoveByWholeNamesAndPartsOfTheTimeOnly() {
    RunDirectory.create(folder.resolve("plants-big")).openMetrics().close();
    assertThat(store.findToRemove("2029")).hasFileName("20261219-202917-seed7");
    assertThat(store.findToRemove("seed")).hasFileName("seed");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> store.findToRemove("plants"))
        .withMessageContaining("there is no run 'plants'")
        .withMessageContaining("full name");
  }

  @Test
  void shouldKnowARunThatIsUnderWayByItsLock() throws IOException {
    RunDirectory directory = RunDirectory.at(folder.resolve("seed"));
    Files.createFile(directory.lock());
    assertThat(StoredRun.read(store.find("seed")).isUnderWay())
        .as("a file that was left behind")
        .isFalse();
    try (RunLock held = RunLock.claim(directory)) {
      assertThat(StoredRun.read(store.find("seed")).isUnderWay()).isTrue();
    }
    assertThat(StoredRun.read(store.find("seed")).isUnderWay()).isFalse();
    assertThat(directory.lock()).doesNotExist();

    RunDirectory fresh = RunDirectory.create(folder.resolve("fresh"));
    Files.createFile(fresh.lock());
    assertThat(RunDirectory.create(fresh.root()).root()).isEqualTo(fresh.root());
  }

  @Test
  void shouldGiveADirectoryToOneCommandAndLeaveItAsItWas() throws IOException {
    RunDirectory fresh = RunDirectory.at(folder.resolve("fresh"));
    try (RunLock held = RunLock.claimEmpty(fresh)) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> RunLock.claimEmpty(fresh))
          .withMessageContaining("fresh is in use by another command");
      assertThat(fresh.lock()).exists();
    }
    assertThat(fresh.root()).doesNotExist();

    Files.createDirectory(fresh.root());
    RunLock.claimEmpty(fresh).close();
    assertThat(fresh.root()).isEmptyDirectory();

    RunDirectory used = RunDirectory.at(folder.resolve("seed"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RunLock.claimEmpty(used))
        .withMessageContaining("is not empty");
    assertThat(used.lock()).doesNotExist();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "platform: reads /proc/locks")
  void shouldKeepItsLockWhenTheSameProcessAsksForItAgain() throws IOException {
    RunDirectory run = RunDirectory.at(folder.resolve("seed"));
    RunDirectory alias =
        RunDirectory.at(Files.createSymbolicLink(folder.resolve("alias"), run.root()));
    try (RunLock held = RunLock.claim(run)) {
      assertThat(RunLock.isHeld(alias)).isTrue();
      assertThatIllegalArgumentException().isThrownBy(() -> RunLock.claim(alias));

      String inode = ":" + Files.getAttribute(run.lock(), "unix:ino") + " ";
      assertThat(Files.readAllLines(Path.of("/proc/locks"))).anyMatch(line -> line.contains(inode));
    }
  }

  @Test
  void shouldForgetARunThatIsRemoved() {
    StoredRun.read(store.find("2029")).remove();
    assertThat(store.all())
        .extracting(StoredRun::name)
        .doesNotContain("20261219-202917-seed7")
        .hasSize(2);
  }
}

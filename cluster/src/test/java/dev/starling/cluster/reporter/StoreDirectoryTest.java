package dev.starling.cluster.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreDirectoryTest {
  @TempDir Path folder;

  @Test
  void shouldTakeTheStoreOfAFormerAddressOnlyWhileNoOtherNodeHasIt() throws IOException {
    Path former = storeWithRun("10_0_0_1_25520");
    Path third = folder.resolve("10_0_0_3_25520");

    assertThat(StoreDirectory.claim(folder.resolve("10_0_0_2_25520"))).isEqualTo(former);
    assertThat(StoreDirectory.claim(third)).isEqualTo(third);
    assertThat(StoreDirectory.claim(former)).isNotIn(former, third);
  }

  @Test
  void shouldPreferItsOwnStoreAndLeaveThoseOfNamedNodes() throws IOException {
    storeWithRun("gpu_1");
    StoreDirectory.claimNamed(storeWithRun("rack_2024"));
    Path fresh = folder.resolve("10_0_0_3_25520");
    assertThat(StoreDirectory.claim(fresh)).isEqualTo(fresh);

    storeWithRun("10_0_0_1_25520");
    Path own = storeWithRun("10_0_0_2_25520");
    assertThat(StoreDirectory.claim(own)).isEqualTo(own);
  }

  @Test
  void shouldFindItsCheckpointsWhenAnEarlierAddressReturns() throws IOException {
    Path earlier = Files.createDirectory(folder.resolve("10_0_0_1_25520"));
    storeWithRun("10_0_0_1_25530");
    Path later = folder.resolve("10_0_0_2_25520");
    Files.createDirectories(later.resolve("checkpoints/a"));

    assertThat(StoreDirectory.claim(earlier)).isEqualTo(later);
  }

  private Path storeWithRun(String name) throws IOException {
    return Files.createDirectories(folder.resolve(name).resolve("run-a")).getParent();
  }
}

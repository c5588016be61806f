package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.params.KernelSet;
import dev.starling.params.Processor;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class KernelRecordTest {
  private static final Processor ZEN_3 = new Processor(Set.of("sse2", "avx", "avx2", "fma"));

  @Test
  void shouldChooseTheRecordedKernelsOrElseTheFastestThatCanRun() {
    assertThat(KernelRecord.choose(Optional.of("Sandybridge"), ZEN_3))
        .contains(KernelSet.SANDYBRIDGE);
    assertThat(KernelRecord.choose(Optional.of("SkylakeX"), ZEN_3)).contains(KernelSet.HASWELL);
    assertThat(KernelRecord.choose(Optional.of("ARMV8"), ZEN_3)).contains(KernelSet.HASWELL);
    assertThat(KernelRecord.choose(Optional.empty(), ZEN_3)).contains(KernelSet.HASWELL);
  }

  @Test
  void shouldSayWhyTheRecordedKernelsAreNotInUse() {
    assertThat(KernelRecord.warning("SkylakeX", "Haswell", ZEN_3, false))
        .contains("kernels SkylakeX", "cannot run them, as it lacks avx512f", "kernels Haswell");
    assertThat(KernelRecord.warning("ARMV8", "Haswell", ZEN_3, false))
        .contains("this processor cannot run them.");
    assertThat(KernelRecord.warning("Sandybridge", "Haswell", ZEN_3, true))
        .contains("OPENBLAS_CORETYPE is set");
  }
}

package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KernelSetTest {
  private static final String AVX2 = "sse2 ssse3 sse4_2 avx fma avx2";
  private static final String AVX512 = AVX2 + " avx512f avx512dq avx512cd avx512bw avx512vl";

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "Sandy Bridge, sse2 ssse3 sse4_2 avx, ",
    "Alder Lake, " + AVX2 + ", HASWELL",
    "Knights Landing, " + AVX2 + " avx512f avx512cd, HASWELL",
    "Sapphire Rapids, " + AVX512 + ", SKYLAKEX",
    "a virtual processor, sse2, "
  })
  void shouldChooseByFeatures(String name, String flags, KernelSet fastest) {
    Processor processor =
        Processor.ofCpuInfo(
            List.of("model name\t: " + name, "vmx flags\t: vnmi", "flags\t\t: " + flags));

    assertThat(KernelSet.fastest(processor)).isEqualTo(Optional.ofNullable(fastest));
  }

  @Test
  void shouldOfferNothingToAnotherArchitecture() {
    Processor arm = Processor.ofCpuInfo(List.of("Features\t: fp asimd", "CPU architecture: 8"));

    assertThat(KernelSet.fastest(arm)).isEmpty();

    assertThat(KernelSet.values()).allMatch(set -> !set.missingOn(arm).isEmpty());
  }

  @Test
  void shouldLearnTheFeaturesFromTheJvmWhereLinuxDoesNotTellThem() {
    Processor here = Processor.here();
    assumeTrue(KernelSet.HASWELL.missingOn(here).isEmpty(), "platform: needs AVX2");
    Processor asked = Processor.askJvm();

    // HotSpot hides AVX-512 on the first Skylake servers, so it may know less, but never more.
    assertThat(KernelSet.HASWELL.missingOn(asked)).isEmpty();
    assertThat(KernelSet.fastest(asked).orElseThrow().missingOn(here)).isEmpty();
  }
}

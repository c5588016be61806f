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

  /** The last column follows ops/bin/starling of commit 9320460. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "Sandy Bridge, GenuineIntel, 6, sse2 ssse3 sse4_2 avx, , ",
    "Alder Lake, GenuineIntel, 6, " + AVX2 + ", HASWELL, HASWELL",
    "Knights Landing, GenuineIntel, 6, " + AVX2 + " avx512f avx512cd, HASWELL, HASWELL",
    "Sapphire Rapids, GenuineIntel, 6, " + AVX512 + ", SKYLAKEX, SKYLAKEX",
    "Zen 3, AuthenticAMD, 25, " + AVX2 + ", HASWELL, ",
    "Zen 4, AuthenticAMD, 25, " + AVX512 + ", SKYLAKEX, ",
    "Zen 5, AuthenticAMD, 26, " + AVX512 + ", SKYLAKEX, SKYLAKEX",
    "Zen 5 with AVX-512 hidden, AuthenticAMD, 26, " + AVX2 + ", HASWELL, HASWELL",
    "a virtual processor, AuthenticAMD, 15, sse2, , "
  })
  void shouldChooseByFeaturesAndRememberTheEarlierChoice(
      String name, String vendor, int family, String flags, KernelSet fastest, KernelSet earlier) {
    Processor processor =
        Processor.ofCpuInfo(
            List.of(
                "vendor_id\t: " + vendor,
                "cpu family\t: " + family,
                "model name\t: " + name,
                "vmx flags\t: vnmi",
                "flags\t\t: " + flags));

    assertThat(KernelSet.fastest(processor)).isEqualTo(Optional.ofNullable(fastest));
    assertThat(KernelSet.ofUnrecordedRun(processor)).isEqualTo(Optional.ofNullable(earlier));
  }

  @Test
  void shouldOfferNothingToAnotherArchitecture() {
    Processor arm = Processor.ofCpuInfo(List.of("Features\t: fp asimd", "CPU architecture: 8"));

    assertThat(KernelSet.fastest(arm)).isEmpty();
    assertThat(KernelSet.ofUnrecordedRun(arm)).isEmpty();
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

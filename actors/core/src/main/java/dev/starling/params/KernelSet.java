package dev.starling.params;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kernel sets ("core types") in OpenBLAS for x86-64, and the choice among them. Sets round
 * differently, so a run is bit-identical only on the same set.
 *
 * <p>OpenBLAS itself chooses by model number, and takes its slowest set for a processor newer than
 * itself. {@link #fastest} chooses by instruction sets instead.
 */
public enum KernelSet {
  PRESCOTT("Prescott"),
  CORE2("Core2", "ssse3"),
  NEHALEM("Nehalem", "sse4_2"),
  BARCELONA("Barcelona", "sse4a"),
  SANDYBRIDGE("Sandybridge", "avx"),
  BULLDOZER("Bulldozer", "fma4"),
  PILEDRIVER("Piledriver", "fma4", "fma"),
  STEAMROLLER("Steamroller", "fma4", "fma"),
  EXCAVATOR("Excavator", "fma4", "avx2"),
  HASWELL("Haswell", "avx2", "fma"),
  ZEN("Zen", "avx2", "fma"),
  SKYLAKEX("SkylakeX", "avx512f", "avx512dq", "avx512bw", "avx512vl"),
  COOPERLAKE("Cooperlake", "avx512bw", "avx512_bf16");

  private final String coreName;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> features;

  KernelSet(String coreName, String... features) {
    this.coreName = coreName;
    this.features = List.of(features);
  }

  /** Returns the name that OpenBLAS uses, as in {@code OPENBLAS_CORETYPE}. */
  public String coreName() {
    return coreName;
  }

  /** Returns the instruction sets that these kernels need and {@code processor} lacks. */
  public List<String> missingOn(Processor processor) {
    return Stream.concat(Stream.of("sse2"), features.stream())
        .filter(feature -> !processor.features().contains(feature))
        .toList();
  }

  /** Looks a set up by its name, ignoring case as OpenBLAS does. */
  public static Optional<KernelSet> named(String name) {
    return Arrays.stream(values()).filter(set -> set.coreName.equalsIgnoreCase(name)).findFirst();
  }

  /** Returns the fastest set; empty leaves a processor without AVX2 to OpenBLAS. */
  public static Optional<KernelSet> fastest(Processor processor) {
    return Stream.of(SKYLAKEX, HASWELL)
        .filter(set -> set.missingOn(processor).isEmpty())
        .findFirst();
  }
}

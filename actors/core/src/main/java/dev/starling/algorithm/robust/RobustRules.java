package dev.starling.algorithm.robust;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** The rules of mixing by name. One more is one more line here, and its class. */
public final class RobustRules {
  /** Plain mixing, by the weights of the graph. */
  public static final String NONE = "mean";

  /** The one rule that trusts all models. */
  private static final String TRUSTING = "same-spread";

  private static final Map<String, IntFunction<RobustRule>> ALL = new LinkedHashMap<>();

  static {
    ALL.put("clipped", ClippedMixing::new);
    ALL.put("trimmed", TrimmedMean::new);
    ALL.put("median", liars -> TrimmedMean.median());
    ALL.put("krum", Krum::new);
    ALL.put("geometric-median", liars -> new GeometricMedian());
    ALL.put(TRUSTING, liars -> new SpreadKeeping());
  }

  private RobustRules() {}

  /** Whether the rule that {@code text} names leaves out what looks wrong. */
  public static boolean isWary(String text) {
    return !text.equals(NONE) && !text.equals(TRUSTING);
  }

  /**
   * The rule that {@code text} names, such as {@code median} or {@code trimmed:2}; the number is
   * how many models may be wrong at a time, 1 unless told. Where no more than that have come, θ
   * stays as it is. Empty for {@value #NONE}.
   *
   * @throws IllegalArgumentException when there is none
   */
  public static Optional<RobustRule> parse(String text) {
    if (text.equals(NONE)) {
      return Optional.empty();
    }
    String[] parts = text.split(":", 2);
    IntFunction<RobustRule> maker = ALL.get(parts[0]);
    if (maker == null) {
      throw new IllegalArgumentException(
          "there is no mixing '%s'; choose %s, %s"
              .formatted(text, NONE, String.join(", ", ALL.keySet())));
    }
    int usual = isWary(text) ? 1 : 0;
    int liars = parts.length == 1 ? usual : liars(text, parts[1]);
    RobustRule rule = maker.apply(liars);
    return Optional.of(
        (theta, others, weights) ->
            others.size() > liars ? rule.mix(theta, others, weights) : new BitSet());
  }

  private static int liars(String text, String number) {
    boolean isNumber = number.matches("\\d{1,6}");
    if (!isNumber || text.contains("median") || text.startsWith(TRUSTING)) {
      throw new IllegalArgumentException(
          "'%s' is no mixing: clipped, trimmed and krum take how many models may be wrong, such as"
                  .formatted(text)
              + " trimmed:2");
    }
    return Integer.parseInt(number);
  }
}

package dev.starling.algorithm.robust;

import dev.starling.algorithm.AlgorithmSettings;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** Creates aggregation rules by name. To add a rule, write its class and register it here. */
public final class RobustRules {
  /** Plain averaging with the graph's weights. */
  public static final String NONE = AlgorithmSettings.MEAN;

  /** The only registered rule that is not Byzantine-robust. */
  private static final String TRUSTING = "same-spread";

  private static final Map<String, IntFunction<RobustRule>> ALL = new LinkedHashMap<>();

  static {
    ALL.put("clipped", ClippedMixing::new);
    ALL.put("trimmed", TrimmedMean::new);
    ALL.put("median", byzantine -> TrimmedMean.median());
    ALL.put("krum", Krum::new);
    ALL.put("geometric-median", byzantine -> new GeometricMedian());
    ALL.put(TRUSTING, byzantine -> new SpreadKeeping());
  }

  private RobustRules() {}

  /** Returns whether {@code text} names a Byzantine-robust rule. */
  public static boolean isRobust(String text) {
    return !text.equals(NONE) && !text.equals(TRUSTING);
  }

  /**
   * Parses a rule such as {@code median} or {@code trimmed:2}. The number f is how many Byzantine
   * neighbours the rule tolerates (default 1). With at most f peer models, the rule leaves θ
   * unchanged. Returns empty for {@value #NONE}.
   *
   * @throws IllegalArgumentException if the rule is unknown or its argument is invalid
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
    int defaultValue = isRobust(text) ? 1 : 0;
    int byzantine = parts.length == 1 ? defaultValue : byzantine(text, parts[1]);
    RobustRule rule = maker.apply(byzantine);
    return Optional.of((theta, others, weights) ->
        others.size() > byzantine ? rule.mix(theta, others, weights) : new BitSet());
  }

  private static int byzantine(String text, String number) {
    boolean isNumber = number.matches("\\d{1,6}");
    if (!isNumber || text.contains("median") || text.startsWith(TRUSTING)) {
      throw new IllegalArgumentException(
          "'%s' is no mixing: clipped, trimmed and krum take the number of Byzantine neighbours, such as"
                  .formatted(text)
              + " trimmed:2");
    }
    return Integer.parseInt(number);
  }
}

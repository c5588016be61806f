package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import java.util.List;

/**
 * The options of a member that do not depend on its host.
 *
 * @param minMembers number of members, including this one, that the join waits for
 * @param pushesPerStep the highest push rate
 * @param bits bits per parameter of a push to another machine: 8, 16, 32 or {@link #AUTO_BITS}
 * @param maxLead steps by which this member may lead the slowest; 0 for no bound
 */
public record MemberSettings(int minMembers, double pushesPerStep, int bits, long maxLead) {
  public static final int AUTO_BITS = 0;
  public static final int DEFAULT_PUSHES_PER_STEP = 2;

  private static final long MAX_LEAD = 1_000_000_000;

  /**
   * @throws IllegalArgumentException with a message that begins with the option's name
   */
  public MemberSettings {
    require(
        minMembers >= 1 && minMembers <= ExternalLearner.SLOTS,
        "min-members must lie in [1, " + ExternalLearner.SLOTS + "]",
        minMembers);
    require(
        pushesPerStep > 0 && pushesPerStep <= ExternalLearner.SLOTS,
        "pushes-per-step must lie in (0, " + ExternalLearner.SLOTS + "]",
        pushesPerStep);
    require(
        List.of(AUTO_BITS, Byte.SIZE, Short.SIZE, Float.SIZE).contains(bits),
        "bits must be auto, 8, 16 or 32",
        bits);
    require(
        maxLead >= 0 && maxLead <= MAX_LEAD,
        "max-lead must lie in [1, " + MAX_LEAD + "], or be 0 for no bound",
        maxLead);
  }

  private static void require(boolean holds, String rule, Object value) {
    if (!holds) {
      throw new IllegalArgumentException(rule + ", was " + value);
    }
  }
}

package dev.starling.group;

import dev.starling.check.Check;
import dev.starling.learning.external.ExternalLearner;
import java.util.List;

/**
 * The options of a member that do not depend on its host.
 *
 * @param minMembers number of members, including this one, that the join waits for
 * @param stalenessTarget the steps of a peer that the model should lack on average
 * @param pushesPerStep twice the most exchanges that the member begins per step; its replies to
 *     faster peers are not limited
 * @param bits bits per parameter in a group that spans machines: 8, 16, 32 or {@link #AUTO_BITS}
 * @param maxLead steps by which this member may lead the slowest; 0 for no bound
 * @param isEqualWeight whether each member's data count the same, whatever its speed
 */
public record MemberSettings(
    int minMembers,
    double stalenessTarget,
    double pushesPerStep,
    int bits,
    long maxLead,
    boolean isEqualWeight) {
  public static final int AUTO_BITS = 0;
  public static final int DEFAULT_PUSHES_PER_STEP = 2;
  public static final int DEFAULT_STALENESS_TARGET = 2;

  private static final long MAX_LEAD = 1_000_000_000;
  private static final int MAX_STALENESS_TARGET = 1_000_000;

  /** Quantizing a model of up to this many parameters would save less than its headers take. */
  private static final int SMALL_MODEL = 1024;

  /**
   * @throws IllegalArgumentException with a message that begins with the option's name
   */
  public MemberSettings {
    require(
        minMembers >= 1 && minMembers <= ExternalLearner.SLOTS,
        "min-members must lie in [1, " + ExternalLearner.SLOTS + "]",
        minMembers);
    require(
        stalenessTarget >= 1 && stalenessTarget <= MAX_STALENESS_TARGET,
        "staleness-target must lie in [1, " + MAX_STALENESS_TARGET + "] steps",
        stalenessTarget);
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

  /**
   * Returns the bits per parameter of an exchange. Unlike runs, members never spend spare bandwidth
   * on precision, so that their traffic stays low on any link.
   *
   * @param hasRemotePeer whether any peer is on another machine
   */
  int bitsFor(int parameters, boolean hasRemotePeer) {
    if (!hasRemotePeer) {
      return Float.SIZE;
    }
    if (bits != AUTO_BITS) {
      return bits;
    }
    return parameters <= SMALL_MODEL ? Float.SIZE : Byte.SIZE;
  }

  private static void require(boolean holds, String rule, Object value) {
    Check.argument(holds, "%s, was %s", rule, value);
  }
}

package dev.starling.group;

/**
 * The difference between the group's progress and the mean step count of some members.
 *
 * @param members a hash of those members, and of the counts at which they began
 */
public record ProgressOffset(long members, double steps) {
  public static final ProgressOffset NONE = new ProgressOffset(0, 0);
}

package dev.starling.group;

/**
 * Announces that the sender's model is the mean of {@code size} models.
 *
 * @param id random and positive
 * @param size 0 if every model has diverged
 */
public record Mean(long id, int size) {
  public static final Mean NONE = new Mean(0, 0);

  /** A total order, which settles the rare case that two members have led. */
  public boolean prevailsOver(Mean other) {
    return size == other.size ? id > other.id : size > other.size;
  }
}

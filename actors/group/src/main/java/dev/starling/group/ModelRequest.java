package dev.starling.group;

/**
 * Asks the member with the id {@code donor} for its model in full precision.
 *
 * @param number the sequence number for the answer
 * @param mean the id of the {@link Mean} that the model must be; 0 for any model
 */
public record ModelRequest(long donor, long number, long mean) {
  public static final ModelRequest NONE = new ModelRequest(0, 0, 0);
}

package dev.starling.summary;

/**
 * What learners did to send less. Immutable.
 *
 * @param pushes that left compressed
 * @param updatesSlowed updates that waited because the link had no room for their pushes
 */
public record Packing(long pushes, long updatesSlowed) {
  /** Null where they did neither. */
  public static Packing of(long pushes, long updatesSlowed) {
    return pushes == 0 && updatesSlowed == 0 ? null : new Packing(pushes, updatesSlowed);
  }
}

package dev.starling.summary;

/**
 * Compression and throttling with which learners reduced their traffic.
 *
 * @param pushes compressed pushes
 * @param updatesSlowed updates delayed because the link had no capacity for their pushes
 */
public record Packing(long pushes, long updatesSlowed) {
  /** Returns null if both counts are 0. */
  public static Packing of(long pushes, long updatesSlowed) {
    return pushes == 0 && updatesSlowed == 0 ? null : new Packing(pushes, updatesSlowed);
  }
}

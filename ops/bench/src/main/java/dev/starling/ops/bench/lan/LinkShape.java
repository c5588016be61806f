package dev.starling.ops.bench.lan;

/**
 * The properties of a {@link ShapedLink}, which are the same in both directions.
 *
 * @param megabitsPerSecond the rate; 0 for no limit
 * @param roundTripMs the added round-trip time; 0 for none
 * @param lossPercent the share of the packets that are dropped at random
 * @param allowsBbr false to make both hosts use Reno, as on a kernel without BBR
 */
public record LinkShape(
    int megabitsPerSecond, int roundTripMs, int lossPercent, boolean allowsBbr) {
  public static final LinkShape UNLIMITED = new LinkShape(0, 0, 0, true);

  /** Returns whether the link needs a switch that limits, delays or drops packets. */
  boolean needsSwitch() {
    return megabitsPerSecond > 0 || roundTripMs > 0 || lossPercent > 0;
  }
}

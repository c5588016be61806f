package dev.starling.run;

/** Converts configured seconds to the simulator's clock, which counts nanoseconds. */
public final class VirtualTime {
  private VirtualTime() {}

  public static long nanos(double seconds) {
    return (long) (seconds * 1e9);
  }
}

package dev.starling.sim;

/** Converts configured seconds to the simulator's clock, which counts nanoseconds. */
final class VirtualTime {
  private VirtualTime() {}

  static long nanos(double seconds) {
    return (long) (seconds * 1e9);
  }
}

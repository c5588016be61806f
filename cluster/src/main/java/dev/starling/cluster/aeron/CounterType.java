package dev.starling.cluster.aeron;

/**
 * The types of the counters that Starling adds to a media driver's own. Nodes of different builds
 * may share a driver, so an id never changes. Aeron reserves the ids up to 1,000.
 */
enum CounterType {
  /** Registers a node with a {@link SharedDriver}. */
  NODE(1001),
  /** See {@link AcknowledgedPosition}. */
  ACKNOWLEDGED_POSITION(1002),
  /** See {@link DriverWorkTime}. */
  DRIVER_WORK_TIME(1003),
  /** See {@link DelayTolerance}. */
  TOLERATED_DELAY(1004);

  private final int id;

  CounterType(int id) {
    this.id = id;
  }

  int id() {
    return id;
  }
}

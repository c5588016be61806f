package dev.starling.cluster.aeron;

import io.aeron.driver.MediaDriver;
import java.util.function.LongConsumer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * An Aeron counter of the nanoseconds that a media driver in its own process has spent in duty
 * cycles with work. Between machines, the driver's copies cost about as much as the lanes' sending
 * and mixing. Written by the driver's thread.
 */
final class DriverWorkTime implements LongConsumer {
  private final MediaDriver.Context context;
  private AtomicCounter counter;

  DriverWorkTime(MediaDriver.Context context) {
    this.context = context;
  }

  /** Returns the total so far; 0 for a driver without this counter. */
  static long readNs(CountersReader counters) {
    for (int id = 0;
        id <= counters.maxCounterId()
            && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
        id++) {
      if (counters.getCounterTypeId(id) == CounterType.DRIVER_WORK_TIME.id()) {
        return counters.getCounterValue(id);
      }
    }
    return 0;
  }

  @Override
  public void accept(long workNs) {
    if (counter == null) {
      // Only the driver's thread may allocate counters.
      counter =
          context
              .countersManager()
              .newCounter("Driver work time in ns", CounterType.DRIVER_WORK_TIME.id());
    }
    counter.getAndAddRelease(workNs);
  }
}

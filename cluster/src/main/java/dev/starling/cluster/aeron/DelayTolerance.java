package dev.starling.cluster.aeron;

import io.aeron.Aeron;
import java.util.function.LongSupplier;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * The delay of a frame, in nanoseconds, that all clients of a media driver tolerate. Each client
 * keeps writing its own value to an Aeron counter. Reading clears the counters, so a tolerance ends
 * with the run that stated it. Thread-safe.
 */
final class DelayTolerance implements LongSupplier {
  private volatile long toleratedNs;

  /** Allocates a client's counter, which is freed with the client. Blocks. */
  static AtomicCounter addCounter(Aeron client) {
    return client.addCounter(CounterType.TOLERATED_DELAY.id(), "Tolerated delay in ns");
  }

  /** Takes the smallest value that the clients have written since the last call. */
  void refresh(CountersReader counters) {
    long smallestNs = Long.MAX_VALUE;
    for (int id = 0;
        id <= counters.maxCounterId()
            && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
        id++) {
      if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
          && counters.getCounterTypeId(id) == CounterType.TOLERATED_DELAY.id()) {
        smallestNs =
            Math.min(
                smallestNs,
                counters.valuesBuffer().getAndSetLong(CountersReader.counterOffset(id), 0));
      }
    }
    toleratedNs = smallestNs == Long.MAX_VALUE ? 0 : smallestNs;
  }

  @Override
  public long getAsLong() {
    return toleratedNs;
  }
}

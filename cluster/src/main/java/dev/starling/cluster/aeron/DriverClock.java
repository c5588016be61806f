package dev.starling.cluster.aeron;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * The clock for heartbeats between a media driver and its clients: milliseconds since boot, the
 * same in all processes of a machine. Aeron defaults to wall-clock time, where a step of a few
 * seconds, common after boot, would time out the driver and all its clients.
 */
public enum DriverClock implements EpochClock {
  INSTANCE;

  @Override
  public long time() {
    return TimeUnit.NANOSECONDS.toMillis(SystemNanoClock.INSTANCE.nanoTime());
  }
}

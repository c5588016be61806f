package dev.starling.cluster.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a thread's run-queue delay: how long it was ready to run while others held the cores. */
final class CoreWait {
  private CoreWait() {}

  /** Returns the total of the calling thread; 0 without Linux's scheduler statistics. */
  static long ofThisThreadNs() {
    try {
      String[] fields = Files.readString(Path.of("/proc/thread-self/schedstat")).split(" ", -1);
      return fields.length < 3 ? 0 : Long.parseLong(fields[1]);
    } catch (IOException | NumberFormatException unavailable) {
      return 0;
    }
  }
}

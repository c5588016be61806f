package dev.starling.platform;

import java.time.Duration;

/** Tells a process that a busy machine slows down from one that is frozen or gone. Thread-safe. */
public final class ProcessProgress {
  private final ProcessHandle process;
  private volatile Duration used = Duration.ZERO;

  public ProcessProgress(ProcessHandle process) {
    this.process = process;
  }

  /** Returns whether the process has used a processor since the last call. */
  public boolean hasAdvanced() {
    Duration before = used;
    used = process.info().totalCpuDuration().orElse(before);
    return used.compareTo(before) > 0;
  }
}

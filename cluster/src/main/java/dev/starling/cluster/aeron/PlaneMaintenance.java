package dev.starling.cluster.aeron;

import dev.starling.platform.Daemons;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** A thread that runs the maintenance of a data plane four times a second. */
final class PlaneMaintenance implements Agent, AutoCloseable {
  private static final long INTERVAL_MS = 250;

  private final Runnable tending;
  private final ErrorHandler faults;
  private final AgentRunner runner;
  private volatile boolean closed;

  PlaneMaintenance(Runnable tending, ErrorHandler faults) {
    this.tending = tending;
    this.faults = faults;
    runner =
        new AgentRunner(new SleepingMillisIdleStrategy(INTERVAL_MS), this::onError, null, this);
  }

  void startThread() {
    AgentRunner.startOnThread(runner, Daemons.named("plane-maintenance"));
  }

  @Override
  public int doWork() {
    tending.run();
    return 0;
  }

  @Override
  public String roleName() {
    return "data-plane-tender";
  }

  /** Interrupts the thread and waits for it to end. */
  @Override
  public void close() {
    closed = true;
    CloseHelper.close(runner);
  }

  private void onError(Throwable error) {
    // Errors after close come from the interrupt and are irrelevant.
    if (!closed) {
      faults.onError(error);
    }
  }
}

package dev.starling.ops.training;

import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunProgress;
import dev.starling.cluster.messages.RunResult;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.RunFailedException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/**
 * Waits for the end of a run, and never for ever: a node that breaks down, a run that fails and a
 * run that falls silent all end the wait. Events come from any thread; one thread follows.
 */
final class RunFollower {
  /** Silence after which a run is given up, once its clocks have started. */
  static final long TIMEOUT_SECONDS = 60;

  /** Longer than the coordinator of the run waits for data and learners, whose word says more. */
  private static final long START_TIMEOUT_SECONDS = 130;

  private static final double EVALUATIONS_MISSED = 4;

  private final BlockingQueue<RunEvent> events = new LinkedBlockingQueue<>();
  private final AtomicReference<Throwable> fault = new AtomicReference<>();
  private final long startTimeoutSeconds;
  private final long timeoutSeconds;

  private RunFollower(long startTimeoutSeconds, long timeoutSeconds) {
    this.startTimeoutSeconds = startTimeoutSeconds;
    this.timeoutSeconds = timeoutSeconds;
  }

  /** Of a run that is heard of, when all is well, every {@code evaluationSeconds}. */
  static RunFollower patient(double evaluationSeconds) {
    long missed = (long) Math.ceil(EVALUATIONS_MISSED * evaluationSeconds);
    return new RunFollower(START_TIMEOUT_SECONDS, Math.max(TIMEOUT_SECONDS, missed));
  }

  /** One that does not wait at all. */
  static RunFollower impatient() {
    return new RunFollower(0, 0);
  }

  /** Hears of the run. */
  void onEvent(RunEvent event) {
    events.add(event);
  }

  /** Hears that the node cannot go on. */
  void onFault(Throwable thrown) {
    fault.compareAndSet(null, thrown);
    String said = thrown instanceof DataPlaneException ? thrown.getMessage() : thrown.toString();
    events.add(new RunEvent.Failed("the node broke down: " + said));
  }

  /**
   * Returns when the run has ended.
   *
   * @param progress hears how the run stands, on this thread
   * @param membershipEvents hears who comes and goes, on this thread
   * @param scoring hears which share of the learners' last scores is taken, on this thread
   * @throws RunFailedException when there is no result, with one line that says why; as {@link
   *     LostContactException} when the run may go on
   */
  RunResult follow(
      Consumer<RunProgress> progress,
      Consumer<RunEvent.Attended> membershipEvents,
      DoubleConsumer scoring)
      throws InterruptedException {
    long waitSeconds = startTimeoutSeconds;
    boolean hasBegun = false;
    while (true) {
      RunEvent event = events.poll(waitSeconds, TimeUnit.SECONDS);
      if (event == null) {
        LostContactException silent = LostContactException.ofSilent(waitSeconds, fault.get());
        throw hasBegun ? silent : failed(silent.getMessage());
      } else if (event instanceof RunEvent.Begun) {
        waitSeconds = timeoutSeconds;
        hasBegun = true;
      } else if (event instanceof RunEvent.Progressed step) {
        progress.accept(step.progress());
      } else if (event instanceof RunEvent.Attended attended) {
        membershipEvents.accept(attended);
      } else if (event instanceof RunEvent.Scoring end) {
        scoring.accept(end.share());
      } else if (event instanceof RunEvent.Finished end) {
        return end.result();
      } else if (event instanceof RunEvent.Superseded) {
        throw LostContactException.ofSuperseded(fault.get());
      } else if (event instanceof RunEvent.Refused refused) {
        throw new RunFailedException(
            "the run cannot start: " + refused.cause(),
            fault.get(),
            // As where this process finds out by itself.
            refused.isOfData() ? ExitCode.DATA : ExitCode.FAILED);
      } else if (event instanceof RunEvent.Failed broken) {
        throw failed("the run broke off: " + broken.cause());
      }
    }
  }

  private RunFailedException failed(String line) {
    return new RunFailedException(line, fault.get());
  }
}

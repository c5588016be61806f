package dev.starling.ops.training;

import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.messages.FaultKind;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.measure.RunProgress;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.RunFailedException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/**
 * Waits for a run to finish: a node failure, a run failure or a timeout also ends the wait. Events
 * may arrive on any thread; one thread calls {@link #follow}.
 */
public final class RunFollower {
  /** Minimum timeout between events once training has started. */
  static final long TIMEOUT_SECONDS = 60;

  /**
   * Longer than the coordinator's timeout for data and learners, whose error is more informative.
   */
  private static final long START_TIMEOUT_SECONDS = 130;

  private static final double EVALUATIONS_MISSED = 4;

  private final BlockingQueue<RunEvent> events = new LinkedBlockingQueue<>();
  private final AtomicReference<Throwable> fault = new AtomicReference<>();
  private final long startTimeoutSeconds;
  private final long timeoutSeconds;
  private Consumer<RunEvent.Loading> loading = any -> {};
  private Consumer<RunEvent.Queued> queued = any -> {};
  private Runnable accepted = () -> {};
  private BooleanSupplier isWorthWaiting = () -> false;

  RunFollower(long startTimeoutSeconds, long timeoutSeconds) {
    this.startTimeoutSeconds = startTimeoutSeconds;
    this.timeoutSeconds = timeoutSeconds;
  }

  /** Returns a follower for a run that normally reports every {@code evaluationSeconds}. */
  public static RunFollower withReportInterval(double evaluationSeconds) {
    long missed = (long) Math.ceil(EVALUATIONS_MISSED * evaluationSeconds);
    return new RunFollower(START_TIMEOUT_SECONDS, Math.max(TIMEOUT_SECONDS, missed));
  }

  /** Sets the callback of {@link #follow} for nodes that are reading data. */
  void onLoading(Consumer<RunEvent.Loading> callback) {
    loading = callback;
  }

  /** Sets the callback of {@link #follow} for the run's place in the queue. */
  public void onQueued(Consumer<RunEvent.Queued> callback) {
    queued = callback;
  }

  /** Sets the callback that {@link #follow} runs once, when the nodes have all that they need. */
  void onAccepted(Runnable callback) {
    accepted = callback;
  }

  /** Sets the condition on which {@link #follow} goes on waiting after a timeout. */
  public void waitWhile(BooleanSupplier condition) {
    isWorthWaiting = condition;
  }

  /** Enqueues an event of the run. */
  public void onEvent(RunEvent event) {
    events.add(event);
  }

  /** Reports a fatal error of the node. */
  void onFault(Throwable thrown) {
    fault.compareAndSet(null, thrown);
    String said = thrown instanceof DataPlaneException ? thrown.getMessage() : thrown.toString();
    events.add(new RunEvent.Failed("the node failed: " + said));
  }

  /**
   * Blocks until the run has finished. All callbacks run on the calling thread.
   *
   * @param progress receives progress reports
   * @param membershipEvents receives arrivals and departures
   * @param scoring receives the completed fraction of the final evaluation
   * @throws RunFailedException with a one-line reason, if there is no result; a {@link
   *     LostContactException} if the run may still be going on
   */
  public RunResult follow(
      Consumer<RunProgress> progress,
      Consumer<RunEvent.MembershipChange> membershipEvents,
      DoubleConsumer scoring)
      throws InterruptedException {
    long waitSeconds = startTimeoutSeconds;
    boolean isAccepted = false;
    while (true) {
      RunEvent event = events.poll(waitSeconds, TimeUnit.SECONDS);
      // First, because a detaching client leaves as soon as its run is accepted.
      if (event instanceof RunEvent.Queued place) {
        queued.accept(place);
      }
      if (!isAccepted
          && (event instanceof RunEvent.Begun
              || (event instanceof RunEvent.Queued place && place.isReady()))) {
        isAccepted = true;
        accepted.run();
      }
      if (event == null && !isWorthWaiting.getAsBoolean()) {
        LostContactException silent = LostContactException.ofSilent(waitSeconds, fault.get());
        throw isAccepted ? silent : failed(silent.getMessage());
      } else if (event instanceof RunEvent.Begun) {
        waitSeconds = timeoutSeconds;
      } else if (event instanceof RunEvent.Loading node) {
        loading.accept(node);
      } else if (event instanceof RunEvent.Progressed step) {
        progress.accept(step.progress());
      } else if (event instanceof RunEvent.MembershipChange change) {
        membershipEvents.accept(change);
      } else if (event instanceof RunEvent.Scoring end) {
        scoring.accept(end.share());
      } else if (event instanceof RunEvent.Finished end) {
        return end.result();
      } else if (event instanceof RunEvent.Superseded) {
        throw LostContactException.ofSuperseded(fault.get());
      } else if (event instanceof RunEvent.Refused || event instanceof RunEvent.Failed) {
        throw failureOf(event, fault.get());
      }
    }
  }

  /**
   * Returns the error for a refusal or a failure.
   *
   * @param cause null if unknown
   */
  public static RunFailedException failureOf(RunEvent end, Throwable cause) {
    if (end instanceof RunEvent.Refused refused) {
      return new RunFailedException(
          "the run cannot start: " + refused.cause(),
          cause,
          // The exit codes are those of the same errors on this machine.
          switch (refused.kind()) {
            case DATA -> ExitCode.DATA;
            case HEAP -> ExitCode.ENVIRONMENT;
            case OTHER -> ExitCode.FAILED;
          });
    }
    RunEvent.Failed broken = (RunEvent.Failed) end;
    return new RunFailedException(
        "the run failed: " + broken.cause(),
        cause,
        broken.kind() == FaultKind.HEAP ? ExitCode.ENVIRONMENT : ExitCode.FAILED);
  }

  private RunFailedException failed(String line) {
    return new RunFailedException(line, fault.get());
  }
}

package dev.starling.cluster.lane;

import dev.starling.checkpoint.CheckpointImage;
import dev.starling.checkpoint.CheckpointQueue;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.learning.Learner;
import dev.starling.measure.LaneCounter;
import dev.starling.timeline.Occupation;
import dev.starling.timeline.Span;
import dev.starling.version.Version;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Checkpoints the learners of a lane round-robin, at most one per duty cycle and evenly spaced, so
 * that each is saved once per interval and the disk load is even. If the disk falls behind, the
 * rotation waits: all learners are then saved less often, but equally often. So does it while
 * automatic checkpoints have used up their {@link CheckpointBudget}. Used by the lane's thread.
 */
final class LaneCheckpoints {
  private static final double NANOS = 1e9;
  private static final long MAX_LAST_SECONDS = 10;

  private final CheckpointQueue saver;
  private final LaneRun run;
  private final NanoClock clock;
  private final LaneLog log;
  private final long intervalNs;
  private final long partStartNs;
  private final long quietNs;
  private final boolean isAutomatic;
  private final PreparedRun.Listener listener;
  private final CheckpointBudget budget = new CheckpointBudget();
  private boolean hasGivenUp;
  private long nextNs = Long.MAX_VALUE;
  private int slot;
  private long images;

  LaneCheckpoints(PreparedRun prepared, LaneRun run, NanoClock clock, LaneLog log) {
    saver = prepared.saver();
    this.run = run;
    this.clock = clock;
    this.log = log;
    intervalNs = (long) (prepared.description().checkpoints().intervalSeconds() * NANOS);
    partStartNs = (long) (prepared.description().checkpoints().fromSeconds() * NANOS);
    quietNs = (long) (prepared.description().checkpoints().quietSeconds() * NANOS);
    isAutomatic = prepared.description().checkpoints().isAutomatic();
    listener = prepared.listener();
  }

  /** Starts the schedule when the learners' clocks start. */
  void begin() {
    if (saver != null) {
      nextNs = clock.nanoTime() + quietNs;
      schedule();
    }
  }

  /** Cancels the schedule when the clocks stop. */
  void stop() {
    nextNs = Long.MAX_VALUE;
  }

  /** Saves the next learner in the rotation if a checkpoint is due. */
  int saveDue() {
    if (nextNs > clock.nanoTime()) {
      return 0;
    }
    log.add(LaneCounter.CHECKPOINTS_FAILED, saver.takeFailed());
    if (isAutomatic && !budget.allowsAnother(run.partTimeNs(), saver.lastWriteNs())) {
      schedule();
      return 0;
    }
    LearnerSlot learnerSlot = run.learnerSlots().nextFrom(slot);
    if (learnerSlot == null) {
      slot = 0;
      schedule();
      return 0;
    }
    if (!learnerSlot.isSaveable() || trySave(learnerSlot)) {
      slot = run.learnerSlots().slotAfter(learnerSlot);
    } else {
      log.add(LaneCounter.CHECKPOINTS_SKIPPED, 1);
    }
    schedule();
    return 1;
  }

  /** Queues a checkpoint; returns false if the queue is full. */
  boolean trySave(LearnerSlot learnerSlot) {
    try {
      return hasGivenUp || save(learnerSlot);
    } catch (Throwable fault) {
      if (!isAutomatic) {
        learnerSlot.fail(fault);
        return true;
      }
      // A state that is too large to copy must not end a run that has asked for no checkpoints.
      hasGivenUp = true;
      log.add(LaneCounter.CHECKPOINTS_FAILED, 1);
      listener.onUnsaved(fault.toString());
      return true;
    }
  }

  private boolean save(LearnerSlot learnerSlot) {
    long startNs = clock.nanoTime();
    long before = log.track().turnTo(Occupation.SAVE, learnerSlot.learnerId(), Span.NOBODY);
    int bytes;
    try {
      bytes = saver.trySave(image -> fill(image, learnerSlot));
    } finally {
      log.track().turnBack(before);
    }
    if (bytes == 0) {
      return false;
    }
    log.add(LaneCounter.CHECKPOINTS, 1);
    log.add(LaneCounter.CHECKPOINT_BYTES, bytes);
    long copyNs = clock.nanoTime() - startNs;
    log.spendWithin(LaneCounter.CHECKPOINT_NS, copyNs);
    budget.charge(copyNs);
    return true;
  }

  /**
   * Saves a departing learner. Always completes normally, once the save has finished or been
   * abandoned.
   */
  CompletionStage<Void> saveLast(LearnerSlot learnerSlot) {
    if (!isOn()) {
      return CompletableFuture.completedFuture(null);
    }
    log.add(LaneCounter.CHECKPOINTS, 1);
    return saver
        .saveLast(image -> fill(image, learnerSlot))
        .toCompletableFuture()
        .orTimeout(MAX_LAST_SECONDS, TimeUnit.SECONDS)
        .exceptionally(slow -> null);
  }

  /** Serializes a learner in memory, even if checkpoints are off. */
  ByteBuffer imageOf(LearnerSlot learnerSlot) {
    CheckpointImage image = new CheckpointImage();
    fill(image, learnerSlot);
    return image.finish();
  }

  /** Counts the writes that have failed since the last check. */
  void noteFailures() {
    if (saver != null) {
      log.add(LaneCounter.CHECKPOINTS_FAILED, saver.takeFailed());
    }
  }

  /** Returns whether a learner that stops now is saved. */
  boolean isOn() {
    return saver != null && !hasGivenUp && (quietNs == 0 || run.partTimeNs() >= quietNs);
  }

  /**
   * Serializes a learner. The incarnation is in the high bits of the sequence number, so later
   * checkpoints have higher numbers, whichever node writes them.
   */
  private void fill(CheckpointImage image, LearnerSlot learnerSlot) {
    Learner learner = learnerSlot.learner();

    image.begin(
        run.key(),
        learner.id(),
        Version.of(learnerSlot.incarnation(), images++),
        partStartNs + run.partTimeNs(),
        learner.updatesMade());
    learnerSlot.host().save(image, run.laneTimeNs());
  }

  private void schedule() {
    // Checkpoints missed during a pause are not made up for.
    nextNs =
        Math.max(nextNs + intervalNs / Math.max(1, run.learnerSlots().size()), clock.nanoTime());
  }
}

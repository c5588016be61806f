package dev.starling.cluster.measure;

import dev.starling.actor.ControlMessage;
import dev.starling.learning.SeededDraws;
import dev.starling.learning.message.LearnerCounters;

/**
 * One count for each {@link LaneCounter}. Totals of lanes and nodes add; whoever made one may add
 * to it, and a message carries a copy.
 *
 * @param counts in the order of the tallies; a tally is only ever added at the end
 */
@SuppressWarnings({
  "ArrayRecordComponent",
  "EnumOrdinal"
}) // This record is the map from one to other.
public record CounterTotals(long[] counts) implements ControlMessage {

  /** Nothing counted yet. */
  public static CounterTotals none() {
    return new CounterTotals(new long[LaneCounter.values().length]);
  }

  public long get(LaneCounter tally) {
    return counts[tally.ordinal()];
  }

  /** Returns the time in which lanes worked, as opposed to idling or waiting for the transport. */
  public long busyNs() {
    return get(LaneCounter.STEP_NS)
        + get(LaneCounter.POLL_NS)
        + get(LaneCounter.SEND_NS)
        + get(LaneCounter.EVALUATION_NS)
        + get(LaneCounter.CHECKPOINT_NS)
        + get(LaneCounter.DRIVER_NS)
        + get(LaneCounter.CHORES_NS);
  }

  /** Adds to one count. */
  public CounterTotals add(LaneCounter tally, long amount) {
    counts[tally.ordinal()] += amount;
    return this;
  }

  /** Adds every count of {@code more}. */
  public CounterTotals addAll(CounterTotals more) {
    for (int i = 0; i < counts.length; i++) {
      counts[i] += more.counts[i];
    }
    return this;
  }

  /** The same without the draws, which are of learners that are there. */
  public CounterTotals withoutDraws() {
    CounterTotals rest = copy();
    rest.counts[LaneCounter.DRAWS_COMPLETE.ordinal()] = 0;
    rest.counts[LaneCounter.DRAWS_PARTITIONS.ordinal()] = 0;
    rest.counts[LaneCounter.DRAWS_BATCHES.ordinal()] = 0;
    rest.counts[LaneCounter.DRAWS_PEERS.ordinal()] = 0;
    return rest;
  }

  /** What has been counted since {@code earlier}. */
  public CounterTotals since(CounterTotals earlier) {
    CounterTotals difference = copy();
    for (int i = 0; i < counts.length; i++) {
      difference.counts[i] -= earlier.counts[i];
    }
    return difference;
  }

  /** Adds what a learner has counted. */
  public CounterTotals addAll(LearnerCounters learner) {
    return add(LaneCounter.UPDATES, learner.updates())
        .add(LaneCounter.STEPS, learner.steps())
        .add(LaneCounter.PUSHES_ASKED, learner.pushesAsked())
        .add(LaneCounter.PUSHES_SENT, learner.pushesSent())
        .add(LaneCounter.PUSHES_BUSY, learner.pushesBusy())
        .add(LaneCounter.PUSHES_NOT_CONNECTED, learner.pushesNotConnected())
        .add(LaneCounter.PUSHES_ABANDONED, learner.pushesAbandoned())
        .add(LaneCounter.PUSHES_MIXED, learner.pushesMixed())
        .add(LaneCounter.PUSHES_PARTIAL, learner.pushesPartial())
        .add(LaneCounter.DROPPED_INSANE, learner.framesInsane())
        .add(
            LaneCounter.DROPPED_MISFIT,
            learner.framesRefused()
                - learner.framesInsane()
                - learner.framesOutlived()
                - learner.framesAfterStop())
        .add(LaneCounter.DROPPED_OUTLIVED, learner.framesOutlived())
        .add(LaneCounter.DROPPED_STOPPED, learner.framesAfterStop())
        .add(LaneCounter.PUSHES_PACKED, learner.pushesPacked)
        .add(LaneCounter.UPDATES_SLOWED, learner.updatesSlowed)
        .add(LaneCounter.SCALE_CAPPED, learner.scaleCapped())
        .add(LaneCounter.QUARANTINES, learner.quarantines());
  }

  /** Adds what the seed has decided for a learner. */
  public CounterTotals addAll(SeededDraws draws) {
    return add(LaneCounter.DRAWS_COMPLETE, draws.isComplete() ? 1 : 0)
        .add(LaneCounter.DRAWS_PARTITIONS, draws.partition())
        .add(LaneCounter.DRAWS_BATCHES, draws.batches())
        .add(LaneCounter.DRAWS_PEERS, draws.peers());
  }

  public CounterTotals copy() {
    return new CounterTotals(counts.clone());
  }
}

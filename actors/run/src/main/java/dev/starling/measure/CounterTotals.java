package dev.starling.measure;

import dev.starling.learning.SeededDraws;
import dev.starling.learning.message.Counter;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * One count per {@link LearnerCounter} and {@link LaneCounter}. Totals add over learners, lanes and
 * nodes. Only the creator of an instance may add to it; a message carries a copy.
 *
 * @param counts by {@link Counter#index()}
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record CounterTotals(long[] counts) {
  private static final String DROPPED = "DROPPED_";

  /** Returns new totals of zero. */
  public static CounterTotals none() {
    return new CounterTotals(new long[LearnerCounter.COUNT + LaneCounter.values().length]);
  }

  /**
   * Returns a hash of the counters' names in the order of their indexes, as 8 hexadecimal digits.
   * Totals travel as a bare array, so only nodes with the same layout can add them.
   */
  public static String layoutFingerprint() {
    return fingerprint(counters());
  }

  /** Returns the counters' names in the order of their indexes, under which totals are stored. */
  public static List<String> names() {
    return counters().stream().map(Counter::toString).toList();
  }

  private static List<Counter> counters() {
    return Stream.<Counter>concat(
            Stream.of(LearnerCounter.values()), Stream.of(LaneCounter.values()))
        .toList();
  }

  static String fingerprint(List<Counter> counters) {
    CRC32C sum = new CRC32C();
    sum.update(counters.toString().getBytes(StandardCharsets.UTF_8));
    return String.format(Locale.ROOT, "%08x", sum.getValue());
  }

  public long get(Counter counter) {
    return counts[counter.index()];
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

  /**
   * Returns the pushes that were sent but arrived neither complete nor in part, including those
   * still in flight. This is a difference, because no node can count a push that never reaches it.
   */
  public long pushesLost() {
    // Only asynchronous algorithms count received messages; the others mix every complete push.
    long complete =
        Math.max(get(LearnerCounter.PUSHES_MIXED), get(LearnerCounter.MESSAGES_RECEIVED));
    long arrived = complete + get(LearnerCounter.PUSHES_PARTIAL);
    // An exchange is mixed twice, so the difference misses its losses; its initiator counts them.
    return Math.max(
        get(LearnerCounter.EXCHANGES_UNANSWERED),
        get(LearnerCounter.PUSHES_SENT) + get(LaneCounter.PUSHES_FANNED_OUT) - arrived);
  }

  /** Returns the mean update length that the nodes' controllers chose; 1 if none was active. */
  public double updateLength() {
    long updates = get(LaneCounter.CONTROLLED_UPDATES);
    return updates == 0 ? 1 : (double) get(LaneCounter.CONTROLLED_LENGTHS) / updates;
  }

  /** Returns whether controllers set the gossip between machines, which is then not uniform. */
  public boolean isControlledBetweenMachines() {
    return get(LaneCounter.CONTROLLED_PREDICTION_MILLIS) > 0;
  }

  /** Returns the mean staleness that the nodes' controllers predicted; NaN if none was active. */
  public double controlledPrediction() {
    return get(LaneCounter.CONTROLLED_PREDICTION_MILLIS)
        / 1e3
        / get(LaneCounter.CONTROLLED_UPDATES);
  }

  /** Returns the dropped frames by reason, such as {@code absent}, without counts of zero. */
  public Map<String, Long> droppedByReason() {
    Map<String, Long> byReason = new TreeMap<>();
    for (LaneCounter counter : LaneCounter.values()) {
      if (counter.name().startsWith(DROPPED) && get(counter) > 0) {
        String reason = counter.name().substring(DROPPED.length());
        byReason.put(reason.toLowerCase(Locale.ROOT).replace('_', '-'), get(counter));
      }
    }
    return byReason;
  }

  /** Returns the number of frames dropped for any reason. */
  public long droppedFrames() {
    return droppedByReason().values().stream().mapToLong(Long::longValue).sum();
  }

  /** Adds to one count, and returns this instance. */
  public CounterTotals add(Counter counter, long amount) {
    counts[counter.index()] += amount;
    return this;
  }

  /** Adds every count of {@code more}, and returns this instance. */
  public CounterTotals addAll(CounterTotals more) {
    for (int i = 0; i < counts.length; i++) {
      counts[i] += more.counts[i];
    }
    return this;
  }

  /** Adds a learner's counts, and groups its refused frames under the reasons of the summary. */
  public CounterTotals addAll(LearnerCounters learner) {
    learner.addTo(counts);
    long insane = learner.get(LearnerCounter.FRAMES_INSANE);
    long outlived = learner.get(LearnerCounter.FRAMES_OUTLIVED);
    long stopped = learner.get(LearnerCounter.FRAMES_AFTER_STOP);
    return add(LaneCounter.DROPPED_INSANE, insane)
        .add(LaneCounter.DROPPED_OUTLIVED, outlived)
        .add(LaneCounter.DROPPED_STOPPED, stopped)
        .add(LaneCounter.DROPPED_MISFIT, learner.framesRefused() - insane - outlived - stopped);
  }

  /** Adds the hashes of a learner's random draws. */
  public CounterTotals addAll(SeededDraws draws) {
    return add(LaneCounter.DRAWS_COMPLETE, draws.isComplete() ? 1 : 0)
        .add(LaneCounter.DRAWS_PARTITIONS, draws.partition())
        .add(LaneCounter.DRAWS_BATCHES, draws.batches())
        .add(LaneCounter.DRAWS_PEERS, draws.peers());
  }

  /** Returns a copy without the hashes of draws, which cover only the learners still present. */
  public CounterTotals withoutDraws() {
    CounterTotals rest = copy();
    rest.counts[LaneCounter.DRAWS_COMPLETE.index()] = 0;
    rest.counts[LaneCounter.DRAWS_PARTITIONS.index()] = 0;
    rest.counts[LaneCounter.DRAWS_BATCHES.index()] = 0;
    rest.counts[LaneCounter.DRAWS_PEERS.index()] = 0;
    return rest;
  }

  /** Returns the counts added since {@code earlier}. */
  public CounterTotals since(CounterTotals earlier) {
    CounterTotals difference = copy();
    for (int i = 0; i < counts.length; i++) {
      difference.counts[i] -= earlier.counts[i];
    }
    return difference;
  }

  public CounterTotals copy() {
    return new CounterTotals(counts.clone());
  }
}

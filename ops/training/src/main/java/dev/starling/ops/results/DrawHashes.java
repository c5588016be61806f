package dev.starling.ops.results;

import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;

/**
 * Hashes of the seeded random draws of a real-time run, written at the end of {@code versions.txt}.
 * Runs with the same seed have equal hashes, whatever their speed and number of nodes.
 *
 * @param partitions hash of each learner's partition
 * @param batches hash of each learner's first batches
 * @param peers hash of each learner's first peers
 * @param partitionsGap why the partition hash is invalid; empty if it is valid
 * @param drawsGap why the batch and peer hashes are invalid; empty if they are valid
 */
public record DrawHashes(
    long partitions, long batches, long peers, String partitionsGap, String drawsGap) {

  /**
   * Returns the hashes of a finished run.
   *
   * @param present learners present at the end
   * @param learners learners configured
   * @param haveMoved whether any learner has a new incarnation, which changes its draws but not its
   *     partition
   */
  static DrawHashes of(CounterTotals totals, int present, int learners, boolean haveMoved) {
    String absent = present == learners ? "" : "not all learners were present at the end";
    String gap =
        haveMoved ? "learners moved or restarted, which changes their random draws" : absent;
    boolean isComplete = totals.get(LaneCounter.DRAWS_COMPLETE) == learners;
    return new DrawHashes(
        totals.get(LaneCounter.DRAWS_PARTITIONS),
        totals.get(LaneCounter.DRAWS_BATCHES),
        totals.get(LaneCounter.DRAWS_PEERS),
        absent,
        isComplete ? "" : gap.isEmpty() ? "some learners made too few draws to compare" : gap);
  }

  /** Returns two or three terminated lines for {@code versions.txt}. */
  String lines() {
    String first =
        partitionsGap.isEmpty()
            ? "partition-hash %s\n".formatted(RunHashes.hex(partitions))
            : "no partition-hash: %s\n".formatted(partitionsGap);
    return first
        + (drawsGap.isEmpty()
            ? "batch-hash %s\npeer-hash %s\n"
                .formatted(RunHashes.hex(batches), RunHashes.hex(peers))
            : "no batch-hash and peer-hash: %s\n".formatted(drawsGap));
  }
}

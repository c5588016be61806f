package dev.starling.learning;

import dev.starling.learning.mixing.FirstDraws;

/**
 * A fingerprint of one learner's seeded random draws: its partition, the samples of its first
 * batches, and its first peers. None depends on the learner's placement or speed. Each hash
 * includes the learner's id, so that sums over learners distinguish runs. Two runs with the same
 * seed have equal fingerprints as long as no learner moves.
 *
 * @param partition hash of the learner's samples
 * @param batches hash of the first {@value FirstDraws#COMPARED} batches, in the chunks in which
 *     they were read; of fewer if the learner trains in only some of its updates
 * @param peers hash of the first {@value FirstDraws#COMPARED} peers
 * @param isComplete whether that many draws were made and the learner has not restarted, which
 *     changes its draws
 */
public record SeededDraws(long partition, long batches, long peers, boolean isComplete) {

  static SeededDraws of(
      int learner, boolean isFirstLife, long partition, FirstDraws batches, FirstDraws peers) {
    return new SeededDraws(
        FirstDraws.fold(partition, learner),
        FirstDraws.fold(batches.value(), learner),
        FirstDraws.fold(peers.value(), learner),
        isFirstLife && batches.isComplete() && peers.isComplete());
  }
}

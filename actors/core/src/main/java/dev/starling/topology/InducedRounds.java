package dev.starling.topology;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The rounds of a graph among some of its learners, which are numbered by their rank. The weight of
 * a missing neighbour stays with the learner, so a symmetric matrix remains so.
 *
 * @param members ascending; not copied
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record InducedRounds(MixingRounds all, int[] members) implements MixingRounds {
  @Override
  public int size() {
    return members.length;
  }

  @Override
  public int period() {
    return all.period();
  }

  @Override
  public MixingRow row(int learner, long round) {
    MixingRow row = all.row(members[learner], round);
    int[] kept =
        IntStream.range(0, row.degree()).filter(at -> rankOf(row.neighbour(at)) >= 0).toArray();
    return new MixingRow(
        Arrays.stream(kept).map(at -> rankOf(row.neighbour(at))).toArray(),
        Arrays.stream(kept).mapToDouble(row::weight).toArray());
  }

  @Override
  public int[] readers(int learner, long round) {
    return Arrays.stream(all.readers(members[learner], round))
        .map(this::rankOf)
        .filter(rank -> rank >= 0)
        .toArray();
  }

  @Override
  public boolean isSymmetric() {
    return all.isSymmetric();
  }

  private int rankOf(int learner) {
    return Arrays.binarySearch(members, learner);
  }
}

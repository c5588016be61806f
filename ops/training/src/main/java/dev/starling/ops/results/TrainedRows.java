package dev.starling.ops.results;

import static dev.starling.data.sample.StratifiedHoldOut.OPEN;
import static dev.starling.data.sample.StratifiedHoldOut.TRAIN;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.sample.Cells;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A bottom-k sketch of the rows on which a model was trained: the smallest 32-bit hashes of the
 * preprocessed rows. It tells of each row with a hash up to its largest whether that row was
 * trained on, and those rows are a random sample of any set. Immutable.
 */
final class TrainedRows {
  static final TrainedRows NONE = new TrainedRows(new int[0], 0);

  private static final int FORMAT = 1;
  private static final int HEADER_BYTES = Integer.BYTES + Float.BYTES;
  private static final int MAX_HASHES = 1 << 20;

  /** A sketch may lack rows if its size is a power of two from this one on. */
  private static final int MIN_FULL_SIZE = 1 << 15;

  /** A smaller share of trained rows hardly moves a score. */
  private static final double MIN_SHARE = 0.05;

  private static final double STANDARD_ERRORS = 3;

  /** Distinct and ascending. */
  private final int[] hashes;

  /** The share of held-out rows that equal a training row by chance. */
  private final float chance;

  private TrainedRows(int[] hashes, float chance) {
    this.hashes = hashes;
    this.chance = chance;
  }

  /**
   * Returns the sketch of a training set.
   *
   * @param heldOut rows that were split off the same data
   */
  static TrainedRows of(DataSet train, DataSet heldOut) {
    TrainedRows rows = NONE;
    // The training set may leave no room in the heap for a hash of each row.
    for (int from = 0, to; from < train.size(); from = to) {
      to = from + Math.min(MAX_HASHES, train.size() - from);
      int[] candidates =
          IntStream.range(from, to).map(row -> hashOf(train, row)).filter(rows::isKnown).toArray();
      rows = rows.plus(new TrainedRows(smallest(candidates, MAX_HASHES), 0));
    }
    int[] known = rows.knownAmong(heldOut);
    return new TrainedRows(rows.hashes, (float) rows.trainedShare(known));
  }

  /** Returns the sketch of a model that was trained on the rows of both. */
  TrainedRows plus(TrainedRows other) {
    return new TrainedRows(
        smallest(
            IntStream.concat(Arrays.stream(hashes), Arrays.stream(other.hashes)).toArray(),
            Math.min(capacity(), other.capacity())),
        Math.max(chance, other.chance));
  }

  /** Returns the share of a set's rows that were trained on; 0 if it is small, or by chance. */
  double shareOf(DataSet set) {
    int[] known = knownAmong(set);
    double share = trainedShare(known);
    double noise = STANDARD_ERRORS * Math.sqrt(2.0 * chance * (1 - chance) / known.length);
    return share - chance > Math.max(MIN_SHARE, noise) ? share : 0;
  }

  /** Returns the rows of a set that are known not to have been trained on; empty if none is. */
  Optional<DataSet> unseenOf(DataSet set) {
    int[] rows =
        IntStream.range(0, set.size())
            .filter(row -> isKnown(hashOf(set, row)) && !isTrained(hashOf(set, row)))
            .toArray();
    return rows.length == 0 ? Optional.empty() : Optional.of(set.subset(rows));
  }

  /**
   * Returns the set that each sample must keep, or {@code OPEN}. A table that begins with the
   * earlier one has the earlier split there. Other trained rows are recognized by their hashes, if
   * the sketch has them all and chance does not explain them.
   *
   * @param earlier the split of the model's run; may be empty
   * @param keepsHeldOut whether its validation and test rows stay in their sets
   */
  byte[] setsToKeep(DataSplit data, byte[] earlier, boolean keepsHeldOut) {
    byte[] now = data.setOfRow();
    List<DataSet> sets = List.of(data.train(), data.validation(), data.test());
    boolean findsAll =
        hashes.length < capacity()
            && (chance < MIN_SHARE || shareOf(data.test()) + shareOf(data.validation()) > 0);
    byte[] kept = new byte[now.length];
    int[] next = new int[sets.size()];
    int known = 0;
    int found = 0;
    for (int row = 0; row < now.length; row++) {
      int hash = hashOf(sets.get(now[row]), next[now[row]]++);
      kept[row] = findsAll && isTrained(hash) ? TRAIN : OPEN;
      if (row < earlier.length && earlier[row] == TRAIN && isKnown(hash)) {
        known++;
        found += isTrained(hash) ? 1 : 0;
      }
    }
    for (int row = 0;
        found > (1 - MIN_SHARE) * known && row < Math.min(now.length, earlier.length);
        row++) {
      kept[row] = keepsHeldOut || earlier[row] == TRAIN ? earlier[row] : kept[row];
    }
    return kept;
  }

  byte[] toBytes() {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + Integer.BYTES * hashes.length);
    out.putInt(FORMAT).putFloat(chance).asIntBuffer().put(hashes);
    return out.array();
  }

  /** Returns empty for another format, which is no reason to refuse the model. */
  static Optional<TrainedRows> parse(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (bytes.length < HEADER_BYTES || in.getInt() != FORMAT) {
      return Optional.empty();
    }
    float chance = in.getFloat();
    int[] hashes = new int[in.remaining() / Integer.BYTES];
    in.asIntBuffer().get(hashes);
    return Optional.of(new TrainedRows(smallest(hashes, MAX_HASHES), chance));
  }

  private int[] knownAmong(DataSet set) {
    return IntStream.range(0, set.size())
        .map(row -> hashOf(set, row))
        .filter(this::isKnown)
        .toArray();
  }

  private double trainedShare(int[] known) {
    return (double) Arrays.stream(known).filter(this::isTrained).count()
        / Math.max(1, known.length);
  }

  private int capacity() {
    boolean isFull = hashes.length >= MIN_FULL_SIZE && Integer.bitCount(hashes.length) == 1;
    return isFull ? hashes.length : MAX_HASHES;
  }

  private boolean isKnown(int hash) {
    return hashes.length < capacity() || hash <= hashes[hashes.length - 1];
  }

  private boolean isTrained(int hash) {
    return Arrays.binarySearch(hashes, hash) >= 0;
  }

  private static int hashOf(DataSet set, int row) {
    return Long.hashCode(Cells.hashOf(set, row));
  }

  /** Sorts {@code all} in place. */
  private static int[] smallest(int[] all, int most) {
    Arrays.sort(all);
    return IntStream.range(0, all.length)
        .filter(i -> i == 0 || all[i] != all[i - 1])
        .limit(most)
        .map(i -> all[i])
        .toArray();
  }
}

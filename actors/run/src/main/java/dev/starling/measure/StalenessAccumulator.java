package dev.starling.measure;

import dev.starling.version.Origins;
import dev.starling.version.Version;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Computes staleness from complete rows and accumulates it. For a live holder j on this node and a
 * live origin i ≠ j, S = N_i[i] − N_j[i] at one instant. A row is weighted by the fraction of its
 * pairs that this node holds. Not thread-safe.
 */
final class StalenessAccumulator {
  /** Fast path: pairs below this staleness are counted per origin and added in bulk. */
  private static final int COMMON = 32;

  private final Origins origins;
  private final RowBatches batches;
  private final BucketAccumulator histogram = new BucketAccumulator(StalenessPart.EXACT_BELOW + 1);
  private final double[] holderSums;
  private final double[] holderRows;
  private final double[] originSums;
  private final double[] originRows;
  private RowMaxima worst = RowMaxima.NONE;
  private double worstSum;
  private long worstRows;

  private final PairAccumulator pairs;
  private final UpdateHistory history;
  private final AgeAccumulator ages;
  private final int[] common;

  private final BitSet live;
  private final BitSet holders;
  private final BucketAccumulator rowHistogram =
      new BucketAccumulator(StalenessPart.EXACT_BELOW + 1);
  private final double[] rowHolderMean;
  private final long[] rowOriginSum;
  private final int[] rowOriginMax;
  private long rowSum;

  /** Counterpart of {@link #rowSum} in versions; a long update has several versions. */
  private long rowVersionSum;

  private double versionSum;

  private long rowPairs;
  private long rowAllPairs;
  private long rowUncovered;

  /**
   * @param history the origins' update history, which outlives this accumulator's window
   * @param intervalNs time between two rows
   * @param from index of the first row in the window
   */
  StalenessAccumulator(Origins origins, UpdateHistory history, long intervalNs, long from) {
    this.origins = origins;
    this.history = history;
    batches = new RowBatches(from);
    ages = new AgeAccumulator(history, intervalNs);
    pairs = new PairAccumulator(origins);
    common = new int[origins.count() * COMMON];
    holderSums = new double[origins.learners()];
    holderRows = new double[origins.learners()];
    originSums = new double[origins.learners()];
    originRows = new double[origins.learners()];
    live = new BitSet(origins.learners());
    holders = new BitSet(origins.learners());
    rowHolderMean = new double[origins.learners()];
    rowOriginSum = new long[origins.count()];
    rowOriginMax = new int[origins.count()];
  }

  /** Computes the staleness of all live pairs in {@code row}, which becomes the latest row. */
  void join(GridRow row, RowMembers members) {
    live.clear();
    live.or(members.live());
    holders.clear();
    holders.or(members.holders());
    holders.andNot(row.awaiting());
    rowHistogram.clear();
    ages.beginRow();
    Arrays.fill(common, 0);
    BitSet columns = members.columns();
    for (int c = columns.nextSetBit(0); c >= 0; c = columns.nextSetBit(c + 1)) {
      history.note(c, row.index(), row.newest(c));
    }
    Arrays.fill(rowOriginSum, 0);
    Arrays.fill(rowOriginMax, RowMaxima.NOBODY);
    rowSum = 0;
    rowVersionSum = 0;
    rowPairs = 0;
    rowAllPairs = members.allPairs();
    rowUncovered = 0;
    for (int j = holders.nextSetBit(0); j >= 0; j = holders.nextSetBit(j + 1)) {
      joinHolder(row, j);
    }
    for (int c = columns.nextSetBit(0); c >= 0; c = columns.nextSetBit(c + 1)) {
      joinOrigin(c, row.newest(c));
    }
  }

  /** Returns whether the latest row had any pairs. */
  boolean hasPairs() {
    return rowPairs > 0;
  }

  /** Returns the fraction of the latest row's pairs that this node holds. */
  double latestShare() {
    return (double) rowPairs / rowAllPairs;
  }

  /** Returns the latest row's mean staleness, weighted by {@link #latestShare}. */
  double latestUpdates() {
    return (double) rowSum / rowAllPairs;
  }

  /** Returns {@link #latestUpdates} in updates as configured. */
  double latestVersions() {
    return (double) rowVersionSum / rowAllPairs;
  }

  /** Adds {@code row}, which must be the latest, to the window's totals, unless it had no pairs. */
  void count(GridRow row) {
    if (!hasPairs()) {
      return;
    }
    pairs.add(row, live, holders);
    ages.count(latestShare());
    batches.add(row.index(), latestUpdates(), latestShare());
    versionSum += latestVersions();
    histogram.add(rowHistogram);
    countHolders();
    countOrigins();
    countWorst(row.index());
  }

  /**
   * @param dropped rows that were never completed, weighted by this node's fraction of their pairs
   * @param sum the total over all rows since the start
   */
  StalenessPart part(double dropped, StalenessSum sum) {
    return new StalenessPart(
        origins.learners(),
        batches.snapshot(),
        versionSum,
        dropped,
        histogram.snapshot(),
        worstRows,
        worstSum,
        worst,
        LearnerSums.of(holderSums, holderRows),
        LearnerSums.of(originSums, originRows),
        ages.counts(),
        rowHistogram.snapshot(),
        rowSum,
        rowUncovered,
        sum);
  }

  /** Returns the per-pair staleness over the window. */
  PairAccumulator pairs() {
    return pairs;
  }

  private void joinHolder(GridRow row, int holder) {
    long[] knownHere = row.known(holder);
    int length = row.updateLength();
    long sum = 0;
    long pairs = 0;
    for (int column = 0; column < origins.count(); column++) {
      int origin = origins.learnerAt(column);
      if (origin == holder || !live.get(origin)) {
        continue;
      }
      long newest = row.newest(column);
      long known = knownHere[column];
      long versions = Version.behind(known, newest);
      rowVersionSum += versions;
      long staleness = row.updatesAmong(versions, newest);
      sum += staleness;
      pairs++;
      rowOriginSum[column] += staleness;
      rowOriginMax[column] =
          Math.max(rowOriginMax[column], (int) Math.min(staleness, Integer.MAX_VALUE));
      if (length == 1
          && staleness < COMMON
          && newest - known == staleness
          && known != Version.NONE) {
        common[column * COMMON + (int) staleness]++;
      } else {
        addUncommon(column, known, newest, staleness);
      }
    }
    rowSum += sum;
    rowPairs += pairs;
    rowHolderMean[holder] = (double) sum / pairs;
  }

  private void addUncommon(int column, long known, long newest, long staleness) {
    rowHistogram.add((int) Math.min(staleness, StalenessPart.EXACT_BELOW), staleness, 1);
    if (known != Version.NONE) {
      ages.add(column, known, 1);
    } else if (newest != Version.NONE) {
      rowUncovered++;
    }
  }

  private void joinOrigin(int column, long newest) {
    if (newest != Version.NONE) {
      ages.addOwn(column, newest);
    }
    for (int staleness = 0; staleness < COMMON; staleness++) {
      int holders = common[column * COMMON + staleness];
      if (holders > 0) {
        rowHistogram.add(staleness, staleness, holders);
        ages.add(column, newest - staleness, holders);
      }
    }
  }

  private void countHolders() {
    for (int j = holders.nextSetBit(0); j >= 0; j = holders.nextSetBit(j + 1)) {
      // The mean is NaN if there is no other live, tracked origin.
      if (rowHolderMean[j] >= 0) {
        holderSums[j] += rowHolderMean[j];
        holderRows[j]++;
      }
    }
  }

  private void countOrigins() {
    double all = live.cardinality() - 1;
    int here = holders.cardinality();
    for (int column = 0; column < origins.count(); column++) {
      int origin = origins.learnerAt(column);
      if (live.get(origin)) {
        originSums[origin] += rowOriginSum[column] / all;
        originRows[origin] += (holders.get(origin) ? here - 1 : here) / all;
      }
    }
  }

  private void countWorst(long index) {
    if (rowPairs == rowAllPairs) {
      worstSum += RowMaxima.mean(rowOriginMax);
      worstRows++;
    } else {
      worst = worst.with(new RowMaxima.Row(index, rowPairs, rowAllPairs, rowOriginMax.clone()));
    }
  }
}

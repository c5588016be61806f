package dev.starling.federation;

import dev.starling.model.RocCurve;
import java.util.stream.IntStream;

/**
 * Counts of a binary classifier's scores per class. Histograms add over sites, which gives the ROC
 * AUC over all their rows without any row's score. The {@value #BINS} bins are equally wide in the
 * logit, from −8 to 8, so that they also separate the small probabilities of a rare class.
 *
 * <p>A site at which a class has too few test rows for {@code min-count} releases no histogram, so
 * the AUC over all sites leaves it out.
 *
 * @param negatives rows of class 0 per bin; empty if there is no histogram
 * @param positives rows of class 1 per bin
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record ScoreHistogram(int[] negatives, int[] positives) {
  public static final ScoreHistogram NONE = new ScoreHistogram(new int[0], new int[0]);

  static final int BINS = 64;
  private static final double MAX_LOGIT = 8;

  public ScoreHistogram {
    if (negatives.length != positives.length
        || (negatives.length != 0 && negatives.length != BINS)) {
      throw new IllegalArgumentException("a histogram of scores has " + BINS + " bins per class");
    }
  }

  /** Counts the predicted probabilities of class 1, given for the rows of each class. */
  public static ScoreHistogram of(double[] ofNegatives, double[] ofPositives) {
    return new ScoreHistogram(counted(ofNegatives), counted(ofPositives));
  }

  private static int[] counted(double[] probabilities) {
    int[] counts = new int[BINS];
    for (double probability : probabilities) {
      double logit = StrictMath.log(probability / (1 - probability));
      int bin = (int) ((logit + MAX_LOGIT) / (2 * MAX_LOGIT) * BINS);
      counts[Math.max(0, Math.min(BINS - 1, bin))]++;
    }
    return counts;
  }

  /** Returns the histogram of the rows of both. */
  public ScoreHistogram plus(ScoreHistogram other) {
    if (negatives.length == 0 || other.negatives.length == 0) {
      return negatives.length == 0 ? other : this;
    }
    return new ScoreHistogram(sum(negatives, other.negatives), sum(positives, other.positives));
  }

  private static int[] sum(int[] first, int[] second) {
    return IntStream.range(0, BINS).map(bin -> first[bin] + second[bin]).toArray();
  }

  /**
   * Returns a histogram without a bin of 1 to {@code minCount} − 1 rows of a class, which would
   * give those rows' scores away. Neighbouring rows are grouped, and moved to the mean bin of their
   * group. Requires at least {@code minCount} rows of each class.
   */
  ScoreHistogram grouped(int minCount) {
    return new ScoreHistogram(grouped(negatives, minCount), grouped(positives, minCount));
  }

  private static int[] grouped(int[] counts, int minCount) {
    int[] groups = new int[counts.length];
    int left = IntStream.of(counts).sum();
    int rows = 0;
    long binSum = 0;
    for (int bin = 0; bin < counts.length; bin++) {
      rows += counts[bin];
      binSum += (long) bin * counts[bin];
      left -= counts[bin];
      if (rows >= minCount && (left == 0 || left >= minCount)) {
        groups[(int) Math.round((double) binSum / rows)] += rows;
        rows = 0;
        binSum = 0;
      }
    }
    return groups;
  }

  public int rows() {
    return IntStream.of(negatives).sum() + IntStream.of(positives).sum();
  }

  /** Returns the number of rows of the rarer class. */
  int rarerClassRows() {
    return Math.min(IntStream.of(negatives).sum(), IntStream.of(positives).sum());
  }

  /** Returns the number of bins with rows, for the class that has fewer such bins. */
  long leastFilledBins() {
    return Math.min(
        IntStream.of(negatives).filter(rows -> rows > 0).count(),
        IntStream.of(positives).filter(rows -> rows > 0).count());
  }

  /** Returns the ROC AUC, in which a pair within one bin counts half; NaN without both classes. */
  public double rocAuc() {
    return roc().rocAuc();
  }

  public RocCurve roc() {
    return RocCurve.ofBins(negatives, positives);
  }
}

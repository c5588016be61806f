package dev.starling.ops.results;

import dev.starling.federation.PooledCurve;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.Spread;
import dev.starling.measure.ValidationPoint;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.summary.ValidationSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The training and validation loss in the course of a run. Immutable.
 *
 * @param training by ascending updates; may be empty
 * @param validation by ascending updates; may be empty
 * @param best the best validated model; null for none
 * @param anneal that of a run among sites, otherwise {@link Anneal#NONE}
 */
public record LossCurves(
    List<Point> training, List<Point> validation, Point best, Saved saved, Anneal anneal) {
  /** Relative to the interval before it, a shorter last one has too few batches for a mean. */
  private static final double MIN_LAST_INTERVAL = 0.25;

  /** A finite loss after a number of updates per learner or site. */
  public record Point(double updates, double loss) {}

  /** The origin of the model that the run has saved. */
  public enum Saved {
    LAST,
    EARLY_STOPPED,
    START,
    /** The choice of {@code run.keep-best}. */
    BEST_OF_LEARNERS,
    MEAN_OF_SITES,
    /** A run among sites has ended without an agreed mean. */
    NO_MEAN_OF_SITES
  }

  public LossCurves {
    training = List.copyOf(training);
    validation = List.copyOf(validation);
  }

  /**
   * Derives the curves of a run from its metrics.
   *
   * @param chosen the choice of {@code run.keep-best}; null if there was none
   * @param saved the origin of the saved model if there was no such choice
   * @param isLastRowRestored whether the last row scores the best models instead of the last ones
   */
  static LossCurves ofRun(
      List<MetricsRow> rows, ValidationSummary chosen, Saved saved, boolean isLastRowRestored) {
    List<Point> training = new ArrayList<>();
    List<Point> validation = new ArrayList<>();
    double updatesBefore = 0;
    Spread lossBefore = null;
    double intervalBefore = 0;
    for (int i = 0; i < rows.size(); i++) {
      MetricsRow row = rows.get(i);
      boolean isLast = i > 0 && i == rows.size() - 1;
      double updates = row.updatesMean();
      Double trainingLoss = row.number(MetricsColumn.TRAINING_LOSS);
      double interval = updates - updatesBefore;
      if (trainingLoss != null && !(isLast && interval < MIN_LAST_INTERVAL * intervalBefore)) {
        // A mean over an interval belongs to the middle of that interval.
        training.add(new Point((updatesBefore + updates) / 2, trainingLoss));
      }
      // A row repeats the latest evaluation until there is a new one.
      if (row.loss() != null && !row.loss().equals(lossBefore) && !(isLast && isLastRowRestored)) {
        validation.add(new Point(updates, row.loss().median()));
      }
      updatesBefore = updates;
      intervalBefore = interval;
      lossBefore = row.loss();
    }
    if (chosen != null && chosen.bestUpdates() != null) {
      // Another score may have chosen the model, whose loss is then known only from the curve.
      Point best =
          chosen.bestLoss() != null
              ? new Point(chosen.bestUpdates(), chosen.bestLoss())
              : validation.stream()
                  .min(
                      Comparator.comparingDouble(
                          at -> Math.abs(at.updates() - chosen.bestUpdates())))
                  .orElse(null);
      return new LossCurves(training, validation, best, Saved.BEST_OF_LEARNERS, Anneal.NONE);
    }
    Point lowest = validation.stream().min(Comparator.comparingDouble(Point::loss)).orElse(null);
    return new LossCurves(training, validation, lowest, saved, Anneal.NONE);
  }

  /**
   * Converts the pooled validation loss of sites.
   *
   * @param hasMean whether the run has ended with an agreed mean
   */
  public static LossCurves ofSites(PooledCurve curve, boolean hasMean) {
    List<Point> points =
        curve.points().stream()
            .filter(ValidationPoint::isPresent)
            .map(point -> new Point(point.updates(), point.loss()))
            .toList();
    Point best =
        points.stream()
            .filter(point -> point.updates() == curve.bestUpdates())
            .findFirst()
            .orElse(null);
    Saved saved = hasMean ? Saved.MEAN_OF_SITES : Saved.NO_MEAN_OF_SITES;
    return new LossCurves(List.of(), points, best, saved, curve.anneal());
  }

  public boolean isOfSites() {
    return saved == Saved.MEAN_OF_SITES || saved == Saved.NO_MEAN_OF_SITES;
  }
}

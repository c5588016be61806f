package dev.starling.ops.report;

import dev.starling.data.Target;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.TestScore;
import dev.starling.measure.ValidationPoint;
import dev.starling.ops.results.LearningCurve.Point;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import java.util.List;
import java.util.Optional;

/** The parts that a site's page and the submitter's page have in common. Stateless. */
final class SitePageParts {
  private SitePageParts() {}

  /** Converts recorded scores, which have nothing per class. */
  static ModelScore score(TestScore score, Target target) {
    ClassifierMetrics metrics =
        target.classes().size() == 2 && Double.isFinite(score.rocAuc())
            ? new ClassifierMetrics(
                target.classes().get(1), score.rocAuc(), null, null, score.loss(), null)
            : null;
    return new ModelScore(
        score.rows(), score.loss(), score.accuracy(), score.rmse(), null, null, metrics);
  }

  /**
   * Converts the pooled validation loss.
   *
   * @param hasMean whether the run has ended with an agreed mean
   */
  static dev.starling.ops.results.LearningCurve curve(PooledCurve curve, boolean hasMean) {
    List<Point> points =
        curve.points().stream()
            .filter(ValidationPoint::isPresent)
            .map(point -> new Point(point.updates(), point.loss()))
            .toList();
    Point best =
        points.stream()
            .filter(point -> curve.bestUpdates() > 0 && point.x() == curve.bestUpdates())
            .findFirst()
            .orElse(null);
    String caption =
        "The validation loss of the sites' models during training, pooled over the sites that released theirs.";
    if (curve.anneal().isPresent()) {
      caption +=
          " The anneal of the learning rate began after %s updates."
              .formatted(NumberFormats.count(curve.anneal().fromUpdates()));
    }
    if (hasMean && best != null) {
      caption += " The shared model is the mean of the sites' models at the mark.";
    }
    return new dev.starling.ops.results.LearningCurve(
        "updates per site", List.of(), points, best, "best model", caption);
  }

  /** Adds the section of the learning curve, if there is one. */
  static void curveSection(HtmlPage page, Optional<PooledCurve> curve, boolean hasMean) {
    curve
        .flatMap(losses -> ModelPlots.learningCurve(curve(losses, hasMean)))
        .ifPresent(plot -> ModelSections.addLearningCurve(page, plot));
  }
}

package dev.starling.ops.results;

import java.util.List;

/**
 * The training and validation loss in the course of a run. Immutable.
 *
 * @param xTitle the title of the x axis, such as "updates per learner"
 * @param training by ascending x; may be empty
 * @param validation by ascending x; may be empty
 * @param best the point to mark; null for none
 * @param bestName the label of that point
 * @param caption sentences that say what the curves and the mark are
 */
public record LearningCurve(
    String xTitle,
    List<Point> training,
    List<Point> validation,
    Point best,
    String bestName,
    String caption) {
  /** A finite loss at a position on the x axis. */
  public record Point(double x, double loss) {}

  public LearningCurve {
    training = List.copyOf(training);
    validation = List.copyOf(validation);
  }
}

package dev.starling.ops.training;

import dev.starling.measure.RunProgress;

/** Renders a run's progress as one line of text. Not thread-safe. */
interface ProgressLine {

  /**
   * @param width the maximum length, in columns
   */
  String render(RunProgress now, int width);
}

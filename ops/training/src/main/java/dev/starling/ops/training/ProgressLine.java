package dev.starling.ops.training;

import dev.starling.cluster.messages.RunProgress;

/** How a run stands, in one line for people. Used by one thread. */
interface ProgressLine {

  /**
   * @param width columns that the line may take
   */
  String render(RunProgress now, int width);
}

package dev.starling.sim.sweep;

/** Progress listener of a sweep. Called on the thread that runs the sweep. */
@FunctionalInterface
public interface SweepListener {
  /**
   * Called once at the start, and whenever a run has finished and its row is written.
   *
   * @param done runs that have a row, including those from before a resume
   * @param total total number of runs
   * @param share completed fraction of the work that remained when this session began, 0 to 1
   */
  void onRun(int done, int total, double share);

  /** Called before the runs begin, for each reason to doubt the results. */
  default void onWarning(String warning) {}
}

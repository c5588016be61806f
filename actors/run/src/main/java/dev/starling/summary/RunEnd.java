package dev.starling.summary;

/** The reason why a run ended. */
public enum RunEnd {
  /** Every present learner has made its updates. */
  UPDATES("updates"),
  /** The time limit was reached. */
  SECONDS("seconds"),
  /** The worst learner reached the target of {@code run.until}, an accuracy or another score. */
  ACCURACY("until"),
  /** Early stopping: the worst learner has not improved within the patience. */
  PATIENCE("patience"),
  /** The run was interrupted. */
  STOPPED("interrupted"),
  /** No learner can train any more, because the unfinished ones have diverged or left. */
  DIVERGED("failed"),
  /** A model or an algorithm has thrown an exception, kept crashing, or hung. */
  ERROR("error");

  private final String label;

  RunEnd(String label) {
    this.label = label;
  }

  /** Returns whether the run was cut short, and so may be resumed. */
  public boolean isPremature() {
    return this == STOPPED || this == ERROR;
  }

  /** Returns the value of {@code run.exit} in the summary. */
  public String label() {
    return label;
  }
}

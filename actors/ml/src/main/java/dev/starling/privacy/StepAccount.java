package dev.starling.privacy;

/** Caps the steps of DP-SGD that one learner takes in one run. Used by one thread at a time. */
@FunctionalInterface
public interface StepAccount {

  /**
   * Charges one step. The caller must not read a row before this method has returned true.
   *
   * @return false if no step is left, from then on
   */
  boolean charge();

  /** Returns an account in memory, which allows {@code steps} steps. */
  static StepAccount of(long steps) {
    return new StepAccount() {
      private long remainingSteps = steps;

      @Override
      public boolean charge() {
        if (remainingSteps == 0) {
          return false;
        }
        remainingSteps--;
        return true;
      }
    };
  }
}

package dev.starling.run;

/**
 * Slows down or speeds up a paced learner from outside. The learner keeps its own schedule; at
 * speed f the host stretches its intervals by 1/f, so that the learner wakes late, as it would on a
 * slower machine. For example, at speed ½, updates scheduled for 30 ms and 90 ms happen at 60 ms
 * and 180 ms. Not thread-safe.
 */
public final class LearnerPace {
  private double speed = 1;

  /** The last deadline on the learner's own schedule. */
  private long scheduledNs;

  /** The host's time for that deadline. */
  private long passesNs;

  private boolean stepping;
  private long updatesBefore;

  /** Returns the speed as a multiple of the learner's normal speed. */
  public double speed() {
    return speed;
  }

  /** Returns the host's time of the most recently requested wake-up. */
  public long passesNs() {
    return passesNs;
  }

  /**
   * Returns the delay of wake-ups against the learner's own schedule; negative if they are early.
   */
  public long stretchNs() {
    return passesNs - scheduledNs;
  }

  /** Marks the start of a mini-batch, after {@code updates} completed updates. */
  public void beginStep(long updates) {
    stepping = true;
    updatesBefore = updates;
  }

  /** Marks the end of that mini-batch. */
  public void endStep() {
    stepping = false;
  }

  /**
   * Converts a wake-up that a paced learner requests into the host's time.
   *
   * @param deadlineNs time of the next mini-batch on the learner's own schedule
   * @param updates number of updates that the learner has completed
   */
  public long passesAt(long deadlineNs, long updates, long nowNs) {
    if (!stepping) {
      // The learner is restarting its schedule.
      scheduledNs = nowNs;
      passesNs = nowNs;
    } else if (updates == updatesBefore) {
      // The remaining mini-batches of an update follow at once.
      return nowNs;
    }
    long intervalNs = deadlineNs - scheduledNs;
    scheduledNs = deadlineNs;
    passesNs += speed == 1 ? intervalNs : (long) (intervalNs / speed);
    return passesNs;
  }

  /** Overrides the time of the next wake-up, regardless of the learner's schedule. */
  public void passAt(long atNs) {
    passesNs = atNs;
  }

  /**
   * Sets the speed to {@code factor} times the normal speed, also for the rest of the current
   * interval.
   *
   * @return whether a wake-up is pending, so that {@link #passesNs()} has changed
   */
  public boolean change(double factor, long nowNs) {
    boolean waits = passesNs > nowNs;
    if (waits) {
      passesNs = nowNs + (long) ((passesNs - nowNs) * (speed / factor));
    }
    speed = factor;
    return waits;
  }
}

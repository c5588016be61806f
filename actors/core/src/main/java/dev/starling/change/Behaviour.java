package dev.starling.change;

import java.util.Arrays;
import java.util.List;

/**
 * A behaviour version: the {@link Change}s under which a run or an experiment began.
 *
 * @param number as in {@code run.behaviour} and {@code behaviour-version}; never to be compared
 */
public record Behaviour(int number) {
  /** The version of new runs. */
  public static final Behaviour LATEST =
      new Behaviour(
          Arrays.stream(Change.values())
              .mapToInt(change -> change.since().behaviour)
              .max()
              .orElseThrow());

  /** The version of a run that records none. */
  public static final Behaviour FIRST = new Behaviour(1);

  /** Returns the first version that has a change. */
  public static Behaviour introducing(Change change) {
    return new Behaviour(change.since().behaviour);
  }

  public boolean has(Change change) {
    if (change.isOfReading()) {
      throw new IllegalArgumentException(
          change + " follows the reading version, not the behaviour");
    }
    return includes(change);
  }

  /** Returns the changes of either kind that came after this version, the oldest first. */
  public List<Change> laterChanges() {
    return Change.inOrder().stream().filter(change -> !includes(change)).toList();
  }

  /** Returns the value of {@code data.reading} that new runs had under this version. */
  public int defaultReading() {
    return Arrays.stream(Change.values())
        .filter(this::includes)
        .mapToInt(change -> change.since().reading)
        .max()
        .orElse(1);
  }

  /** Returns false for a version that a later release has recorded. */
  public boolean isKnown() {
    return number <= LATEST.number;
  }

  /** Returns the nearest version that this release knows and that has {@code change}. */
  public Behaviour nearestWith(Change change) {
    return new Behaviour(Math.min(LATEST.number, Math.max(number, change.since().behaviour)));
  }

  private boolean includes(Change change) {
    return number >= change.since().behaviour;
  }

  /** Returns the number as files store it. */
  @Override
  public String toString() {
    return Integer.toString(number);
  }
}

package dev.starling.data;

import dev.starling.change.Behaviour;
import dev.starling.change.Change;

/**
 * The version of the rules by which tables and LIBSVM files are parsed, split and preprocessed. A
 * stored run names its version in {@code data.reading}, so that it keeps its results. Code that
 * changes the result for a file that an earlier version accepted must ask for a {@link Change}.
 *
 * @param number the value of {@code data.reading}; never to be compared
 */
public record ReadingVersion(int number) {
  /** The name of the source option. */
  public static final String OPTION = "reading";

  /** The version of new runs, and of a source without the option. */
  public static final ReadingVersion LATEST = new ReadingVersion(Behaviour.LATEST.defaultReading());

  /**
   * Returns the version that {@code source} asks for.
   *
   * @throws DataException if there is no such version
   */
  public static ReadingVersion of(SourceSpec source) {
    int number = source.whole(OPTION, LATEST.number, 1);
    if (number > LATEST.number) {
      throw source.refused(
          "reading must be between 1 and %d, was %d".formatted(LATEST.number, number));
    }
    return new ReadingVersion(number);
  }

  /** Returns the last version without a change. */
  public static ReadingVersion before(Change change) {
    return new ReadingVersion(Behaviour.introducing(change).defaultReading() - 1);
  }

  public boolean has(Change change) {
    return change.isInReading(number);
  }

  /** Returns the value of the source option; empty for the latest version, which needs none. */
  public String optionValue() {
    return equals(LATEST) ? "" : toString();
  }

  /** Returns the number as files store it. */
  @Override
  public String toString() {
    return Integer.toString(number);
  }
}

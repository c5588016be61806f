package dev.starling.data.frozen;

import dev.starling.data.DataException;
import dev.starling.data.SourceSpec;

/**
 * The set of {@link ReadingRule}s by which tables and LIBSVM files are parsed, split and
 * preprocessed. A stored run names its version in {@code data.reading}.
 *
 * @param number the value of {@code data.reading}
 */
public record ReadingVersion(int number) {
  /** The name of the source option. */
  public static final String OPTION = "reading";

  /** The version of new runs, and of a source without the option. It has every rule. */
  public static final ReadingVersion LATEST = new ReadingVersion(9);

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

  /** Returns the last version without a rule. */
  public static ReadingVersion before(ReadingRule rule) {
    return new ReadingVersion(rule.since - 1);
  }

  public boolean has(ReadingRule rule) {
    return number >= rule.since;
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

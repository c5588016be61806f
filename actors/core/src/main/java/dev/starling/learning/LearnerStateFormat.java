package dev.starling.learning;

import dev.starling.check.Check;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/** The header that identifies a learner's saved state. */
public final class LearnerStateFormat {
  /**
   * The magic number "SLRN" and the format version. Raise the version whenever the saved state
   * changes.
   */
  static final long FORMAT = 0x4E524C5300000003L;

  private LearnerStateFormat() {}

  static void putHeader(StateWriter out, int learner, int parameters) {
    out.putLong(FORMAT);
    out.putInt(learner);
    out.putInt(parameters);
  }

  /**
   * Reads the first value of a saved state and checks its format version.
   *
   * @throws IllegalArgumentException when this Starling cannot read the state
   */
  public static void requireKnown(StateReader in) {
    long format = in.getLong();
    if (format >>> Integer.SIZE != FORMAT >>> Integer.SIZE) {
      throw new IllegalArgumentException(
          String.format("not a learner's state of format %x but %x", FORMAT, format));
    }
    if (format != FORMAT) {
      throw new IllegalArgumentException(
          "the learner state has format %d, and this Starling reads format %d: use the version that wrote it"
              .formatted((int) format, (int) FORMAT));
    }
  }

  static void requireHeader(StateReader in, int learner, int parameters) {
    requireKnown(in);
    int savedLearner = in.getInt();
    Check.argument(
        savedLearner == learner, "the state is of learner %s, not of %s", savedLearner, learner);
    int savedParameters = in.getInt();
    Check.argument(
        savedParameters == parameters,
        "the state has a model of %s parameters, this learner one of %s",
        savedParameters,
        parameters);
  }
}

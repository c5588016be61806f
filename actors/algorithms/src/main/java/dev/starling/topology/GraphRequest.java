package dev.starling.topology;

import dev.starling.random.RandomStream;
import java.util.function.IntPredicate;

/**
 * A parsed topology spec.
 *
 * @param spec the original text, such as {@code random-regular:4}
 * @param argument the text after the first colon; empty if there is none
 * @param learners n, at least 1
 * @param files opens the files that the spec names
 */
record GraphRequest(String spec, String argument, int learners, long seed, TextOpener files) {
  /** The maximum degree that a spec may ask for. */
  private static final int MOST_PEERS = 1 << 20;

  /** Returns the random stream for the choices made once per graph. */
  RandomStream random() {
    return RandomStream.named(seed, "topology", 0);
  }

  /** Parses the argument as a required integer. */
  int whole(String example) {
    try {
      return Integer.parseInt(argument);
    } catch (NumberFormatException e) {
      throw refused("a whole number must follow, such as " + example);
    }
  }

  /** Parses the argument as a required degree, from 1 to {@link #MOST_PEERS}. */
  int peers(String example) {
    int peers = whole(example);
    if (peers < 1 || peers > MOST_PEERS) {
      throw refused("must be from 1 to " + MOST_PEERS + ", such as " + example);
    }
    return peers;
  }

  /**
   * Parses the argument as a number in (0, {@code most}]; returns the default {@code defaultValue}
   * if it is absent.
   */
  double numberOr(double defaultValue, double most, String example) {
    if (argument.isEmpty()) {
      return defaultValue;
    }
    double number = number(argument, example);
    if (number > 0 && number <= most) {
      return number;
    }
    throw refused("must be above 0 and at most " + (float) most + ", such as " + example);
  }

  double number(String text, String example) {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      throw refused("\"" + text + "\" is not a number; an example is " + example);
    }
  }

  /** Rejects an n for which the graph does not exist, and names the nearest valid ones. */
  void requireLearners(IntPredicate works, String why) {
    if (!works.test(learners)) {
      throw refused(why + ", not " + learners + "; " + nearest(works));
    }
  }

  private String nearest(IntPredicate works) {
    int fewer = learners - 1;
    while (fewer > 1 && !works.test(fewer)) {
      fewer--;
    }
    int more = learners + 1;
    while (more > 0 && !works.test(more)) {
      more++;
    }
    return more > 0 ? "nearest are " + fewer + " and " + more : "nearest is " + fewer;
  }

  IllegalArgumentException refused(String what) {
    return new IllegalArgumentException("topology \"" + spec + "\": " + what);
  }

  IllegalArgumentException unknown(String what) {
    return refused(what + "; choose " + Topologies.CHOICE);
  }
}

package dev.starling.topology;

import dev.starling.random.RandomStream;
import java.util.function.IntPredicate;

/**
 * One line of text that asks for a graph, taken apart.
 *
 * @param spec the line, such as {@code random-regular:4}
 * @param argument what follows its first colon; empty for nothing
 * @param learners n, at least 1
 * @param files opens those that the line names
 */
record GraphRequest(String spec, String argument, int learners, long seed, TextOpener files) {
  /** More neighbours each than this are not stored. */
  private static final int MOST_PEERS = 1 << 20;

  /** The stream of all that is drawn once for a graph. */
  RandomStream random() {
    return RandomStream.named(seed, "topology", 0);
  }

  /** The whole number that must follow. */
  int whole(String example) {
    try {
      return Integer.parseInt(argument);
    } catch (NumberFormatException e) {
      throw refused("a whole number must follow, such as " + example);
    }
  }

  /** A number of neighbours that must follow, from 1 to {@link #MOST_PEERS}. */
  int peers(String example) {
    int peers = whole(example);
    if (peers < 1 || peers > MOST_PEERS) {
      throw refused("must be from 1 to " + MOST_PEERS + ", such as " + example);
    }
    return peers;
  }

  /** A number above 0 and up to {@code most}, or {@code usual} where nothing follows. */
  double numberOr(double usual, double most, String example) {
    if (argument.isEmpty()) {
      return usual;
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
      throw refused("\"" + text + "\" is not a number; right is, say, " + example);
    }
  }

  /** Refuses numbers of learners with which there is no such graph, and names the nearest. */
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

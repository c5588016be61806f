package dev.starling.summary;

import dev.starling.measure.OptionalNumber;
import java.util.Locale;

/**
 * A node that joined a running run, and the learners that it took over before the next membership
 * change. Times are measured by the coordinator.
 *
 * @param node the node's name
 * @param atSeconds run time at which the node was asked to take part
 * @param beginSeconds time from then until its data were loaded and its clocks started
 * @param learners learners that have moved to the node
 * @param takeoverSeconds time from the start of its clocks until the last of those learners
 *     resumed; NaN without any
 */
public record NodeArrival(
    String node,
    @OptionalNumber double atSeconds,
    @OptionalNumber double beginSeconds,
    int learners,
    @OptionalNumber double takeoverSeconds) {

  /** Describes the arrival in one line. */
  public String text() {
    return String.format(
        Locale.ROOT, "node %s has joined: it started training %.1f s later", node, beginSeconds);
  }

  /** Returns a copy that counts one more learner, resumed at run time {@code nowSeconds}. */
  public NodeArrival withLearner(double nowSeconds) {
    return new NodeArrival(
        node, atSeconds, beginSeconds, learners + 1, nowSeconds - atSeconds - beginSeconds);
  }
}

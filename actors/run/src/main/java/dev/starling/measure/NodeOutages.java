package dev.starling.measure;

import java.util.Locale;

/**
 * The outages of one node's media driver during a run.
 *
 * @param node the node's name; a node that rejoins under it gets a new entry
 * @param count number of outages, including one in progress when the node's clocks started
 * @param seconds their total duration
 */
public record NodeOutages(String node, int count, double seconds) {

  /** Describes the outages in one line. */
  public String text() {
    return String.format(
        Locale.ROOT, "node %s: %d of its media driver, %.1f s in all", node, count, seconds);
  }
}

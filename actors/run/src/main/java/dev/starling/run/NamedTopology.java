package dev.starling.run;

import dev.starling.data.NearestName;
import dev.starling.data.text.TextFile;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;

/** Builds a topology from the name that a user typed. Stateless. */
public final class NamedTopology {
  private NamedTopology() {}

  /**
   * Calls {@link Topologies#parse(String, int, long)}, detecting the encoding of edge files and
   * suggesting the nearest name for an unknown one.
   *
   * @throws IllegalArgumentException if there is no such topology; the message lists the valid ones
   */
  public static Topology open(String spec, int learners, long seed) {
    String kind = spec.split(":", 2)[0];
    if (!Topologies.kinds().contains(kind)) {
      throw new IllegalArgumentException(
          "there is no topology '%s'%s; choose %s"
              .formatted(spec, NearestName.question(kind, Topologies.kinds()), Topologies.CHOICE));
    }
    return Topologies.parse(spec, learners, seed, file -> TextFile.of(file).open());
  }
}

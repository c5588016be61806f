package dev.starling.run;

import dev.starling.data.NearestName;
import dev.starling.data.text.TextFile;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;

/** Opens the graph that a user names. Stateless. */
public final class NamedTopology {
  private NamedTopology() {}

  /**
   * As {@link Topologies#parse(String, int, long)}, with files in any encoding, and with a guess of
   * what was meant by an unknown name.
   *
   * @throws IllegalArgumentException when there is no such graph; the message says what would do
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

package dev.starling.cluster.joining;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.messages.ClusterRegistrations;
import dev.starling.kryo.MessageFingerprint;
import dev.starling.measure.CounterTotals;
import dev.starling.wire.FrameFlyweight;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The compatibility fingerprint that all nodes of a cluster must share, as named parts: the
 * version, the frame layout, the message schema, the counter layout and the layout of the shards.
 * Nodes exchange it as a line of text, which every build can read however its message types have
 * changed.
 */
public record Build(Map<String, String> parts) {
  /** The path of the build in the configuration of a node's actor system. */
  static final String PATH = "starling.build";

  /** The names of the parts, which Akka sends to the cluster when a node joins. */
  static final List<String> PART_NAMES =
      List.of("version", "frames", "messages", "counters", "shards");

  private static final String UNPACKAGED = "development";
  private static final int MAX_PARTS = 32;

  public Build {
    parts = Map.copyOf(parts);
  }

  /** Returns the build of the running program. */
  public static Build current() {
    return Current.BUILD;
  }

  /** Computed once, because the fingerprint reflects on every message type. */
  private static final class Current {
    static final Build BUILD = compute();
  }

  private static Build compute() {
    String version = Build.class.getPackage().getImplementationVersion();
    return new Build(
        Map.of(
            "version",
            version == null ? UNPACKAGED : version,
            "frames",
            Integer.toString(FrameFlyweight.LAYOUT_VERSION),
            "messages",
            MessageFingerprint.of(new ClusterRegistrations()),
            "counters",
            CounterTotals.layoutFingerprint(),
            "shards",
            "one-per-node"));
  }

  /** Returns the build as actor system configuration, where {@link BuildCheck} reads it. */
  public Config config() {
    return ConfigFactory.parseMap(
        parts.entrySet().stream()
            .collect(Collectors.toMap(part -> PATH + "." + part.getKey(), Map.Entry::getValue)));
  }

  /** Formats the parts as space-separated {@code name=value} pairs, sorted by name. */
  public String text() {
    return new TreeMap<>(parts)
        .entrySet().stream()
            .map(part -> part.getKey() + "=" + part.getValue())
            .collect(Collectors.joining(" "));
  }

  /**
   * Parses the {@link #text} of any build.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  static Build parse(String text) {
    String[] words = text.strip().split(" +", MAX_PARTS + 1);
    if (words.length > MAX_PARTS || !Arrays.stream(words).allMatch(word -> word.contains("="))) {
      throw new IllegalArgumentException("invalid build description '" + text + "'");
    }
    Map<String, String> parts = new TreeMap<>();
    for (String word : words) {
      int split = word.indexOf('=');
      parts.put(word.substring(0, split), word.substring(split + 1));
    }
    return new Build(parts);
  }

  /** Describes each differing part with both values; empty if the builds are compatible. */
  List<String> differences(Build other) {
    TreeSet<String> names = new TreeSet<>(parts.keySet());
    names.addAll(other.parts.keySet());
    List<String> phrases = new ArrayList<>();
    for (String name : names) {
      String here = parts.getOrDefault(name, "none");
      String otherValue = other.parts.getOrDefault(name, "none");
      if (!here.equals(otherValue)) {
        phrases.add(name + " " + here + " here and " + otherValue + " there");
      }
    }
    return phrases;
  }
}

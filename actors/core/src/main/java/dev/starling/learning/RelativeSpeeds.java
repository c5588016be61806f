package dev.starling.learning;

import dev.starling.version.Version;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Compares each peer's updates with this learner's over the same time. A restart resets a count, so
 * the comparison then begins anew. Not saved. Used by one thread.
 */
final class RelativeSpeeds {
  private record Start(long peerVersion, long ownVersion) {}

  private static final Start OF_RUN = new Start(Version.NONE, Version.NONE);

  private final Int2ObjectHashMap<Start> starts = new Int2ObjectHashMap<>();

  /** Returns the peer's updates divided by this learner's; above 0. */
  double ratio(int peer, long peerVersion, long ownVersion) {
    Start start = starts.getOrDefault(peer, OF_RUN);
    if (Version.incarnation(peerVersion) != Version.incarnation(start.peerVersion())
        || Version.incarnation(ownVersion) != Version.incarnation(start.ownVersion())) {
      start = new Start(peerVersion, ownVersion);
      starts.put(peer, start);
    }
    return (1.0 + Version.behind(start.peerVersion(), peerVersion))
        / (1 + Version.behind(start.ownVersion(), ownVersion));
  }
}

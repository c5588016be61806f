package dev.starling.site;

import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.NodeSum;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.version.Origins;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Turns a learner's values and versions into messages to other sites, and back. Versions travel by
 * site name, since sites that join later have different ids at different sites. Used by one thread.
 */
final class SiteSlices implements AutoCloseable {
  /** Small, so that a heartbeat never waits long behind a slice. */
  static final int MAX_WORDS = 2048;

  /** The usual size of a slice's other fields as JSON, and of one entry of its versions. */
  static final int HEADER_BYTES = 190;

  static final int VERSION_BYTES = 16;

  private final Site site;
  private final RunPeers peers;
  private final Origins origins;
  private final NodeMeasurements measured;
  private final ParameterVector words = ParameterVector.allocate(MAX_WORDS);
  private final UnsafeBuffer buffer = new UnsafeBuffer();
  private final ParameterView view = new ParameterView();

  private long bytesSent;

  SiteSlices(Site site, RunPeers peers, Origins origins, NodeMeasurements measured) {
    this.site = site;
    this.peers = peers;
    this.origins = origins;
    this.measured = measured;
  }

  long bytesSent() {
    return bytesSent;
  }

  /** Returns room for so many words, which is valid until the next call of any method. */
  ParameterView room(int count) {
    return view.wrap(words, 0, count);
  }

  /**
   * Sends a message, and counts it in the receiver's window.
   *
   * @param values null for none
   */
  void send(RunPeer target, RunMessage.Push header, ParameterView values) {
    byte[] payload = new byte[values == null ? 0 : values.length() * Float.BYTES];
    if (values != null) {
      buffer.wrap(values.address(), payload.length);
      buffer.getBytes(0, payload);
    }
    int bytes = HEADER_BYTES + header.versions().size() * VERSION_BYTES + payload.length;
    measured.add(NodeSum.LINK_BYTES, bytes);
    bytesSent += bytes;
    site.network()
        .send(
            target.name,
            header
                .with()
                .sentNs(site.nanos().nanoTime())
                .sentBytes(target.window.onSent(bytes))
                .values(payload)
                .build());
  }

  /** Returns the words of a message, valid like {@link #room}; empty if they are too many. */
  Optional<ParameterView> wordsOf(RunMessage.Push push) {
    int count = push.values().length / Float.BYTES;
    if (count > MAX_WORDS || push.offset() < 0) {
      return Optional.empty();
    }
    buffer.wrap(words.address(), MAX_WORDS * Float.BYTES);
    buffer.putBytes(0, push.values(), 0, count * Float.BYTES);
    return Optional.of(room(count));
  }

  /**
   * Returns the versions of all sites, given the version of each column of the learner's vector.
   */
  Map<String, Long> byName(IntToLongFunction versionOfColumn) {
    Map<String, Integer> slots = new HashMap<>(Map.of(site.name(), peers.ownSlot()));
    peers.all().forEach(peer -> slots.put(peer.name, peer.slot));
    Map<String, Long> versions = new TreeMap<>();
    slots.forEach((name, slot) -> {
      if (origins.columnOf(slot) >= 0) {
        versions.put(name, versionOfColumn.applyAsLong(origins.columnOf(slot)));
      }
    });
    return versions;
  }

  /** Returns a message's versions in the order of this learner's own vector. */
  long[] columns(RunMessage.Push push) {
    long[] columns = new long[origins.count()];
    push.versions()
        .forEach((name, version) -> {
          int slot =
              name.equals(site.name())
                  ? peers.ownSlot()
                  : peers.find(name).map(peer -> peer.slot).orElse(-1);
          if (slot >= 0 && origins.columnOf(slot) >= 0) {
            columns[origins.columnOf(slot)] = version;
          }
        });
    return columns;
  }

  @Override
  public void close() {
    words.close();
  }
}

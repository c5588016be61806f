package dev.starling.cluster.aeron;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Streams that have left the route table, until their log buffers can be freed. A lane keeps the
 * stream of a message in progress, so replaced streams stay usable for as long as they advance.
 * Once retired they refuse all frames, and they are closed when every lane has left the duty cycle
 * in which it may have been writing. Used under the data plane's lock.
 */
final class RetiredStreams {
  private final LaneGates gates;
  private final List<Draining> draining = new ArrayList<>();
  private final Queue<Retired> retired = new ArrayDeque<>();

  private record Draining(PeerStreams streams, long position, long advancedNs) {}

  private record Retired(PeerStreams streams, long[] mark) {}

  RetiredStreams(LaneGates gates) {
    this.gates = gates;
  }

  /** Lets the messages in progress on replaced streams finish. */
  void drain(PeerStreams streams, long nowNs) {
    draining.add(new Draining(streams, streams.position(), nowNs));
  }

  /** Stops all sending on these streams at once. */
  void retire(PeerStreams streams) {
    streams.retire();
    retired.add(new Retired(streams, gates.mark()));
  }

  /** Retires the streams that have stopped advancing, and frees those that no lane can be using. */
  void maintain(long nowNs) {
    for (int i = draining.size() - 1; i >= 0; i--) {
      Draining old = draining.get(i);
      long position = old.streams().position();
      if (position != old.position()) {
        draining.set(i, new Draining(old.streams(), position, nowNs));
      } else if (nowNs - old.advancedNs() > SendLog.STUCK_NS) {
        retire(draining.remove(i).streams());
      }
    }
    while (!retired.isEmpty() && gates.havePassed(retired.peek().mark())) {
      retired.poll().streams().close();
    }
  }
}

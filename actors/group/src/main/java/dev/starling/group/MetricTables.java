package dev.starling.group;

import dev.starling.group.TrainerReport.Metric;
import dev.starling.learning.external.SharedModel;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.AtomicBuffer;

/**
 * The two tables of metrics in the header. The trainer writes rows of a key and a value into the
 * first. The node writes rows of a key, the peers' mean and their number into the second.
 */
final class MetricTables {
  private static final int ROWS = 32;
  private static final int OWN_WORD = 64;
  private static final int PEERS_WORD = 128;

  private final AtomicBuffer header;

  MetricTables(SharedModel shared) {
    header = shared.header();
  }

  List<Metric> own() {
    List<Metric> metrics = new ArrayList<>();
    for (int word = OWN_WORD; word < OWN_WORD + 2 * ROWS && get(word) != 0; word += 2) {
      metrics.add(new Metric(get(word), Double.longBitsToDouble(get(word + 1))));
    }
    return metrics;
  }

  /** Writes the means over the healthy peers. A key keeps its row, which the trainer may read. */
  void writePeers(GroupView view) {
    Map<Long, DoubleSummaryStatistics> byKey = new LinkedHashMap<>();
    for (Peer peer : view.members()) {
      if (!peer.state().isDiverged()) {
        for (Metric metric : peer.heartbeat().trainer().metrics()) {
          byKey
              .computeIfAbsent(metric.key(), key -> new DoubleSummaryStatistics())
              .accept(metric.value());
        }
      }
    }
    for (int word = PEERS_WORD; word < PEERS_WORD + 3 * ROWS; word += 3) {
      writeRow(word, byKey.remove(get(word)));
    }
    for (int word = PEERS_WORD; word < PEERS_WORD + 3 * ROWS && !byKey.isEmpty(); word += 3) {
      if (get(word + 2) == 0) {
        set(word, byKey.keySet().iterator().next());
        writeRow(word, byKey.remove(get(word)));
      }
    }
  }

  /**
   * @param values null if no peer reports the row's key
   */
  private void writeRow(int word, DoubleSummaryStatistics values) {
    if (values != null) {
      set(word + 1, Double.doubleToRawLongBits(values.getAverage()));
    }
    set(word + 2, values == null ? 0 : values.getCount());
  }

  private long get(int word) {
    return header.getLongVolatile(word * Long.BYTES);
  }

  private void set(int word, long value) {
    header.putLongVolatile(word * Long.BYTES, value);
  }
}

package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.function.Uncheck;

/**
 * Exports a run in the Prometheus text format, with units in the metric names and counters ending
 * in {@code _total}. For metrics that vary across learners, the label {@code of} is min, median or
 * max. Unknown values are omitted. Not thread-safe.
 */
final class PrometheusText {
  static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

  private final List<MetricSnapshot> metrics = new ArrayList<>();

  private PrometheusText() {}

  static byte[] of(RunReading reading) {
    PrometheusText text = new PrometheusText();
    text.gauge("starling_training", "1 while learners train.", reading.isTraining() ? 1 : 0);
    reading.row().ifPresent(row -> text.add(row, reading.updatesTotal()));
    reading
        .progress()
        .ifPresent(now -> {
          text.gauge("starling_learners", "Learners currently online.", now.learners());
          if (reading.isTraining()) {
            text.gauge(
                "starling_learners_diverged",
                "Learners whose model has diverged.",
                now.quarantined());
          }
        });
    reading.cluster().ifPresent(cluster -> text.addNodes(cluster));
    reading
        .certificateExpiry()
        .ifPresent(expiry ->
            text.gauge(
                "starling_certificate_expiry_timestamp_seconds",
                "Unix time at which this node's certificate chain expires.",
                expiry.getEpochSecond()));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Uncheck.run(
        () -> PrometheusTextFormatWriter.create().write(out, new MetricSnapshots(text.metrics)));
    return out.toByteArray();
  }

  private void add(MetricsRow row, double updatesTotal) {
    gauge("starling_run_seconds", "Run time so far.", row.seconds());
    counter("starling_updates", "Total updates of all learners.", updatesTotal);
    spread("starling_accuracy_ratio", "Validation accuracy, from 0 to 1.", row.accuracy());
    spread(
        "starling_loss",
        "Mean validation loss; in a group, the training loss that the trainers report.",
        row.loss());

    gauge(
        "starling_staleness_updates",
        "Mean staleness: updates of a peer that a learner has not yet mixed.",
        row.number(MetricsColumn.STALENESS_RECENT));
    gauge(
        "starling_staleness_steps",
        "Mean staleness in SGD steps, which longer updates do not lower.",
        row.number(MetricsColumn.STALENESS_STEPS));
    gauge(
        "starling_staleness_law_updates",
        "Predicted mean staleness for the achieved update and gossip rates.",
        row.number(MetricsColumn.STALENESS_LAW));

    if (row.hasGossip()) {
      counter("starling_models_sent", "Models sent.", row.count(MetricsColumn.PUSHES_SENT));
      counter(
          "starling_models_mixed",
          "Models received completely and mixed.",
          row.count(MetricsColumn.PUSHES_MIXED));
      counter(
          "starling_sent_bytes", "Bytes sent with models.", row.count(MetricsColumn.GOSSIP_BYTES));
      counter(
          "starling_frames_dropped",
          "Frames (model fragments) dropped.",
          row.count(MetricsColumn.FRAMES_DROPPED));
    }
  }

  private void spread(String name, String help, Spread spread) {
    if (spread != null) {
      metrics.add(
          GaugeSnapshot.builder()
              .name(name)
              .help(help)
              .dataPoint(point(spread.min(), Labels.of("of", "min")))
              .dataPoint(point(spread.median(), Labels.of("of", "median")))
              .dataPoint(point(spread.max(), Labels.of("of", "max")))
              .build());
    }
  }

  private void addNodes(ClusterStatus cluster) {
    GaugeSnapshot.Builder up =
        GaugeSnapshot.builder().name("starling_node_up").help("1 if the node is reachable.");
    Map<Labels, Integer> known = new LinkedHashMap<>();
    // A restarted node is listed twice until the run has dropped its old incarnation.
    cluster.nodes().forEach(node -> known.merge(labels(node), node.answers() ? 1 : 0, Math::max));
    // Keep exporting lost nodes as 0: an alert needs a series that continues.
    cluster.lost().forEach(node -> known.putIfAbsent(labels(node), 0));
    known.forEach((labels, value) -> up.dataPoint(point(value, labels)));
    metrics.add(up.build());
  }

  /** Includes the address, because node names need not be unique. */
  private static Labels labels(NodeStatus node) {
    return Labels.of("node", node.name(), "address", node.address());
  }

  private void gauge(String name, String help, Number value) {
    if (value != null) {
      GaugeDataPointSnapshot point = point(value.doubleValue(), Labels.EMPTY);
      metrics.add(GaugeSnapshot.builder().name(name).help(help).dataPoint(point).build());
    }
  }

  private void counter(String name, String help, Number value) {
    CounterDataPointSnapshot point =
        CounterDataPointSnapshot.builder().value(value.doubleValue()).build();
    metrics.add(CounterSnapshot.builder().name(name).help(help).dataPoint(point).build());
  }

  private static GaugeDataPointSnapshot point(double value, Labels labels) {
    return GaugeDataPointSnapshot.builder().value(value).labels(labels).build();
  }
}

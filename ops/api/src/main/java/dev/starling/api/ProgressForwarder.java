package dev.starling.api;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunProgress;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.training.RunObserver;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Run observer that forwards every event to {@code rows} and also reports each metrics row to the
 * application's progress listener.
 */
record ProgressForwarder(RunObserver rows, Consumer<TrainingProgress> listener)
    implements RunObserver {
  @Override
  public void accept(MetricsRow row) {
    rows.accept(row);
    listener.accept(TrainingProgress.of(row));
  }

  @Override
  public void onProgress(RunProgress progress) {
    rows.onProgress(progress);
  }

  @Override
  public void onEvent(double atSeconds, String text) {
    rows.onEvent(atSeconds, text);
  }

  @Override
  public void onCluster(Supplier<ClusterStatus> status) {
    rows.onCluster(status);
  }
}

package dev.starling.cluster.lane;

import dev.starling.run.RunDescription;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Copies a learner's newest checkpoint from other nodes to this node's disk. Must not block. */
@FunctionalInterface
public interface CheckpointFetch {
  /** For a node without peers. */
  CheckpointFetch NONE = (run, learner, onUnfit) -> CompletableFuture.completedFuture(null);

  CompletionStage<Void> fetch(RunDescription run, int learner, Consumer<String> onUnfit);
}

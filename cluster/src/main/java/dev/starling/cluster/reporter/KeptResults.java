package dev.starling.cluster.reporter;

import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.messages.RunPart;
import dev.starling.data.text.SpillDirectory;
import dev.starling.measure.LinkGathering;
import dev.starling.measure.LinkPart;
import dev.starling.saved.IoErrors;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Serves a node's results of earlier runs that nobody has fetched. Never blocks. Used by the
 * reporter's thread.
 *
 * <p>When the next run starts, the learners' models move to a {@link ResultFile}, and the node logs
 * a warning if they do not fit. Runs whose results have been fetched do not displace those that
 * wait.
 */
final class KeptResults {
  private final Map<RunPart, CompletionStage<ResultFile>> files = new HashMap<>();
  private final Executor blocking;
  private final Logger log;

  KeptResults(Executor blocking, Logger log) {
    this.blocking = blocking;
    this.log = log;
  }

  /**
   * Copies the results of a run that has ended. Each lane does so before any task of the next run.
   */
  void keep(PreparedRun run, NodeContext node) {
    Path directory = SpillDirectory.get();
    ResultFile file = new ResultFile(directory);
    RunPart part = RunPart.of(run.description());
    files.put(
        part,
        node.onEachLane(lane -> lane.visit(learner -> file.addModel(learner.id(), learner.model())))
            .thenApplyAsync(
                visited -> {
                  long end = LinkGathering.countOf(run.assembly().origins());
                  for (long from = 0; from < end; ) {
                    LinkPart page = run.grid().linkPart(run.links(), from);
                    file.addLinks(page);
                    from += page.sent().length;
                  }
                  file.failure()
                      .ifPresent(
                          error ->
                              log.warn(
                                  "run {}: cannot keep all its results in {}: {}",
                                  part.runId(),
                                  directory,
                                  IoErrors.reason(error)));
                  return file;
                },
                blocking));
  }

  void retain(List<RunPart> waiting) {
    for (RunPart part : List.copyOf(files.keySet())) {
      if (!waiting.contains(part)) {
        files.remove(part).thenAcceptAsync(ResultFile::close, blocking);
      }
    }
  }

  /** Passes a run's results to {@code reader} on another thread; returns false if none are kept. */
  boolean read(String runId, Consumer<ResultFile> reader) {
    Optional<RunPart> kept =
        files.keySet().stream().filter(part -> part.runId().equals(runId)).findFirst();
    kept.ifPresent(
        part ->
            files
                .get(part)
                .thenAcceptAsync(reader, blocking)
                .exceptionally(
                    error -> {
                      log.warn("run {}: cannot read its results: {}", runId, ErrorLine.of(error));
                      return null;
                    }));
    return kept.isPresent();
  }
}

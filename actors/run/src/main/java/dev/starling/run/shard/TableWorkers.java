package dev.starling.run.shard;

import dev.starling.data.LoadProgress;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.TableScan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Divides a task's chunks among nodes, each of which takes the next chunk when it is free. A node
 * that fails gets no further chunk. This machine reads what is left, and so finds the full message
 * for an error in the data, which a node does not send.
 */
public record TableWorkers(List<Node> nodes) {
  /** Reads all chunks on this machine. */
  public static final TableWorkers NONE = new TableWorkers(List.of());

  /** A machine that has the files. */
  public interface Node {
    /** Blocks, and returns the result of {@link TableTask#execute}; empty if the node fails. */
    Optional<byte[]> execute(TableTask task, int chunk) throws InterruptedException;
  }

  /** Surveys a table, unless this process has just done so. */
  public TableScan.Summary survey(String source, long seed) {
    ShardedTable table = ShardedTable.open(source, seed, null);
    return table.summary(merge -> execute(TableTask.survey(source, seed, table.digest()), merge));
  }

  /**
   * Passes on the result of each chunk, in their order, and keeps none for longer than that needs.
   */
  void execute(TableTask task, Consumer<byte[]> sink) {
    int chunks = ShardedTable.open(task.source(), task.seed(), null).scan().chunks();
    Map<Integer, byte[]> results = new ConcurrentHashMap<>();
    Queue<Integer> waiting =
        new ConcurrentLinkedQueue<>(IntStream.range(0, chunks).boxed().toList());
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      nodes.forEach(node -> threads.execute(() -> drain(node, task, waiting, results)));
      threads.shutdown();
      for (int chunk = 0; chunk < chunks; chunk++) {
        while (!results.containsKey(chunk) && !threads.awaitTermination(1, TimeUnit.SECONDS)) {
          LoadProgress.report(chunk, chunks);
        }
        sink.accept(results.containsKey(chunk) ? results.remove(chunk) : task.execute(chunk, null));
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the nodes read the table", stopped);
    } finally {
      threads.shutdownNow();
    }
  }

  private static void drain(
      Node node, TableTask task, Queue<Integer> waiting, Map<Integer, byte[]> results) {
    try {
      for (Integer chunk = waiting.poll(); chunk != null; chunk = waiting.poll()) {
        Optional<byte[]> result = node.execute(task, chunk);
        if (result.isEmpty()) {
          waiting.add(chunk);
          return;
        }
        results.put(chunk, result.get());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}

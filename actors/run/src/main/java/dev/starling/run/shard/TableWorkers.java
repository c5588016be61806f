package dev.starling.run.shard;

import dev.starling.data.DataSchema;
import dev.starling.data.LoadProgress;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.ShardedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Divides a task's chunks among nodes, each of which takes the next chunk when it is free. A node
 * that fails gets no further chunk. This machine reads what is left, and so finds the full message
 * for an error in the data, which a node does not send.
 */
public record TableWorkers(List<Node> nodes) {
  /** Reads all chunks on this machine. */
  public static final TableWorkers NONE = new TableWorkers(List.of());

  /**
   * A node holds several copies of a message while it arrives, so it reads a larger sample itself.
   */
  private static final long MAX_SENT_SAMPLE_BYTES = 16 << 20;

  /** A machine that has the files. */
  public interface Node {
    /** Blocks, and returns the result of {@link TableTask#execute}; empty if the node fails. */
    Optional<byte[]> execute(TableTask task, int chunk) throws InterruptedException;
  }

  /** Surveys a table, unless this process has just done so; see {@link ShardedTable#open}. */
  public ShardedTable.Summary survey(DataSource source, long seed, DataSchema known) {
    ShardedTable table = ShardedTable.open(source, seed, known);
    return table.summary(merge ->
        execute(
            new TableTask(
                source.name(), seed, TablePlan.beforeSurvey(table), new TableTask.Survey()),
            merge));
  }

  /**
   * Sends the sample of a table to the nodes, each of which would otherwise pass over all rows for
   * it. A node gets no row before it has confirmed that it has the same files.
   */
  public void shareSample(DataSource source, long seed, DataSchema known) {
    List<byte[]> sample = survey(source, seed, known).table().sample();
    if (sample.stream().mapToLong(block -> block.length).sum() > MAX_SENT_SAMPLE_BYTES) {
      return;
    }
    TablePlan plan = TablePlan.beforeSurvey(ShardedTable.open(source, seed, known));
    TableTask verify =
        new TableTask(source.name(), seed, plan, new TableTask.KeepSample(List.of()));
    TableTask keep = new TableTask(source.name(), seed, plan, new TableTask.KeepSample(sample));
    onEach(node -> () -> node.execute(verify, 0).isPresent() && node.execute(keep, 0).isPresent());
  }

  /** Does some work with all nodes at once, and returns the results in their order; blocks. */
  public <T> List<T> onEach(Function<Node, Callable<T>> work) {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<T> results = new ArrayList<>();
      for (Future<T> result : threads.invokeAll(nodes.stream().map(work).toList())) {
        results.add(result.get());
      }
      return results;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the nodes read their data", stopped);
    } catch (ExecutionException fault) {
      throw new IllegalStateException("cannot ask the nodes about their data", fault.getCause());
    } finally {
      threads.shutdownNow();
    }
  }

  /**
   * Passes on the result of each chunk, in their order, and keeps none for longer than that needs.
   */
  void execute(TableTask task, Consumer<byte[]> sink) {
    int chunks = task.scan(null).table().chunks();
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

package dev.starling.ops.results;

import dev.starling.data.Target;
import dev.starling.data.partition.Partitions;
import dev.starling.run.RunAssembly;
import dev.starling.rundir.SplitTable;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A description of how the training data are partitioned among learners; holds no samples.
 *
 * @param text a table for display, without a final newline
 * @param shown the same table, fitted to the terminal's width
 * @param table samples per learner and class, or one column for regression; null if nodes train on
 *     their own data
 * @param notes one line per inference or preprocessing step applied to the data
 */
public record Split(String text, String shown, SplitTable table, List<String> notes) {
  private static final String UNKNOWN =
      "known only to the nodes; each node partitions its own data";

  /** Describes the partitions for a terminal of {@code columns} characters. */
  public static Split of(RunAssembly assembly, int columns) {
    if (assembly.description().data().placement().isLocal()) {
      return new Split(UNKNOWN, UNKNOWN, null, assembly.data().notes());
    }
    if (assembly.shards().isPresent()) {
      String line =
          "the table is sharded: a node holds about %,d random rows for each of its learners, a large validation set is reduced to a sample, and there are no baselines"
              .formatted(assembly.trainingRows() / assembly.description().learners());
      return new Split(line, line, null, assembly.data().notes());
    }
    Partitions partitions = assembly.partitions();
    Target target = assembly.data().schema().target();
    return new Split(
        partitions.toTable(target, Integer.MAX_VALUE),
        partitions.toTable(target, columns),
        table(assembly.description().data().split(), partitions, target)
            .withClients(partitions.clientNames()),
        assembly.data().notes());
  }

  private static SplitTable table(String how, Partitions partitions, Target target) {
    return target.isNumber()
        ? new SplitTable(
            how,
            List.of("all"),
            samples(partitions, learner -> new int[] {partitions.size(learner)}))
        : new SplitTable(how, target.classes(), samples(partitions, partitions::classCounts));
  }

  private static int[][] samples(Partitions partitions, IntFunction<int[]> counts) {
    return IntStream.range(0, partitions.learners()).mapToObj(counts).toArray(int[][]::new);
  }
}

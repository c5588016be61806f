package dev.starling.ops.results;

import dev.starling.data.Target;
import dev.starling.data.partition.Partitions;
import dev.starling.run.RunAssembly;
import dev.starling.rundir.SplitTable;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * How the training data are divided among learners, kept without the data themselves.
 *
 * @param text a table for people, without a line end
 * @param shown the same in lines of a terminal
 * @param table samples per learner and class; in one column when the targets are numbers; null when
 *     nodes train on data of their own, of which nothing is known here
 * @param notes what was guessed of the data and done to them, a line each
 */
public record Split(String text, String shown, SplitTable table, List<String> notes) {
  private static final String UNKNOWN =
      "known to the nodes alone, each of which divides its own data";

  /**
   * @param columns of a terminal
   */
  public static Split of(RunAssembly assembly, int columns) {
    if (assembly.description().data().placement().isLocal()) {
      return new Split(UNKNOWN, UNKNOWN, null, assembly.data().notes());
    }
    Partitions partitions = assembly.partitions();
    Target target = assembly.data().schema().target();
    return new Split(
        partitions.toTable(target, Integer.MAX_VALUE),
        partitions.toTable(target, columns),
        table(assembly.description().data().split(), partitions, target),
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

package dev.starling.rundir;

import java.util.Arrays;
import java.util.List;

/**
 * Training-sample counts per learner and class, which show how the data is partitioned. For
 * regression there is a single column with all samples. Immutable by convention: the array is not
 * copied.
 *
 * @param spec the partitioner's specification, as shown in captions
 * @param classes the column names
 * @param counts one row per learner, one count per class
 * @param clients the name of each learner's client; empty unless the partitions are clients
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record SplitTable(String spec, List<String> classes, int[][] counts, List<String> clients) {
  public SplitTable(String spec, List<String> classes, int[][] counts) {
    this(spec, classes, counts, List.of());
  }

  public SplitTable {
    classes = List.copyOf(classes);
    clients = List.copyOf(clients);
    for (int learner = 0; learner < counts.length; learner++) {
      if (counts[learner].length != classes.size()) {
        throw new IllegalArgumentException(
            "split of learner %d has %d counts, must be %d, one per class"
                .formatted(learner, counts[learner].length, classes.size()));
      }
    }
  }

  /** Returns whether the samples are counted by class, which those of a regression are not. */
  public boolean isByClass() {
    return classes.size() > 1;
  }

  /** Returns the caption of a table or plot of the counts, without a full stop. */
  public String caption() {
    return "Training samples %sat each learner, split %s"
        .formatted(isByClass() ? "of each class " : "", spec);
  }

  /** Returns a copy that names each learner's client. */
  public SplitTable withClients(List<String> names) {
    return new SplitTable(spec, classes, counts, names);
  }

  /** Returns the number of rows. */
  public int learners() {
    return counts.length;
  }

  public int samples(int learner, int classIndex) {
    return counts[learner][classIndex];
  }

  /** Returns a learner's sample count over all classes. */
  public long total(int learner) {
    return Arrays.stream(counts[learner]).asLongStream().sum();
  }

  /** Returns the largest count in any cell. */
  public int largest() {
    return Arrays.stream(counts).flatMapToInt(Arrays::stream).max().orElse(0);
  }
}

package dev.starling.rundir;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Training-sample counts per learner and class, which show how the data is partitioned. For
 * regression there is a single column with all samples. Immutable.
 */
public final class SplitTable {
  private final String spec;
  private final List<String> classes;
  private final int[][] samples;
  private final List<String> clients;

  /**
   * @param spec the partitioner's specification, as shown in captions
   * @param classes the column names
   * @param samples one row per learner, one count per class; copied
   */
  public SplitTable(String spec, List<String> classes, int[][] samples) {
    this(spec, classes, samples, List.of());
  }

  private SplitTable(String spec, List<String> classes, int[][] samples, List<String> clients) {
    this.clients = List.copyOf(clients);
    this.spec = Objects.requireNonNull(spec, "spec");
    this.classes = List.copyOf(classes);
    this.samples = Arrays.stream(samples).map(int[]::clone).toArray(int[][]::new);
    for (int learner = 0; learner < samples.length; learner++) {
      if (samples[learner].length != classes.size()) {
        throw new IllegalArgumentException(
            "split of learner %d has %d counts, must be %d, one per class"
                .formatted(learner, samples[learner].length, classes.size()));
      }
    }
  }

  /** Returns the partitioner's specification. */
  public String spec() {
    return spec;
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
    return new SplitTable(spec, classes, samples, names);
  }

  /** Returns the name of each learner's client; empty unless the partitions are clients. */
  public List<String> clients() {
    return clients;
  }

  /** Returns the column names. */
  public List<String> classes() {
    return classes;
  }

  /** Returns the number of rows. */
  public int learners() {
    return samples.length;
  }

  /** Returns a learner's sample count for one class. */
  public int samples(int learner, int classIndex) {
    return samples[learner][classIndex];
  }

  /** Returns a learner's sample count over all classes. */
  public long total(int learner) {
    return Arrays.stream(samples[learner]).asLongStream().sum();
  }

  /** Returns the largest count in any cell. */
  public int largest() {
    return Arrays.stream(samples).flatMapToInt(Arrays::stream).max().orElse(0);
  }
}

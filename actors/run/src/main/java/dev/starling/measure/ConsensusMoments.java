package dev.starling.measure;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The {@link ModelMoments} of each pipeline stage. A learner is compared only with the learners
 * that hold the same stage; a run without stages has one entry. Adds over lanes and nodes.
 *
 * @param stages by stage index; missing entries are empty
 */
public record ConsensusMoments(List<ModelMoments> stages) {

  /** The empty set. */
  public static final ConsensusMoments NONE = new ConsensusMoments(List.of());

  public ConsensusMoments {
    stages = List.copyOf(stages);
  }

  /** Returns the moments of whole models. */
  public static ConsensusMoments of(ModelMoments whole) {
    return new ConsensusMoments(List.of(whole));
  }

  /** Returns the moments of the union of two disjoint sets of learners of the same run. */
  public ConsensusMoments plus(ConsensusMoments other) {
    return new ConsensusMoments(
        IntStream.range(0, Math.max(stages.size(), other.stages.size()))
            .mapToObj(index -> stage(index).plus(other.stage(index)))
            .toList());
  }

  /**
   * Returns the consensus distance: the root mean square, over learners and the parameters of all
   * stages, of the distance to the mean model. NaN without models.
   */
  public double rms() {
    double variance = stages.stream().mapToDouble(ModelMoments::variance).sum();
    return Math.sqrt(variance / stages.stream().mapToInt(stage -> stage.mean().length).sum());
  }

  private ModelMoments stage(int index) {
    return index < stages.size() ? stages.get(index) : ModelMoments.NONE;
  }
}

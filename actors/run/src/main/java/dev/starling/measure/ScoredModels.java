package dev.starling.measure;

import java.util.Comparator;
import java.util.List;

/**
 * One evaluation of the models of a lane, a node or a simulation.
 *
 * @param consensus moments of the models that have not diverged
 */
public record ScoredModels(List<LearnerScore> scores, ConsensusMoments consensus) {

  public ScoredModels {
    scores = List.copyOf(scores);
  }

  /** Merges evaluations of disjoint sets of learners, and sorts the scores by learner. */
  public static ScoredModels merge(List<ScoredModels> parts) {
    return new ScoredModels(
        parts.stream()
            .flatMap(part -> part.scores.stream())
            .sorted(Comparator.comparingInt(LearnerScore::learner))
            .toList(),
        parts.stream()
            .map(ScoredModels::consensus)
            .reduce(ConsensusMoments.NONE, ConsensusMoments::plus));
  }
}

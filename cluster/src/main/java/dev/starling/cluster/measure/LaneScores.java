package dev.starling.cluster.measure;

import dev.starling.measure.LearnerScore;
import java.util.List;

/** The scores of a lane's learners, and how far their models lie apart. */
public record LaneScores(List<LearnerScore> scores, ModelMoments consensus) {
  public LaneScores {
    scores = List.copyOf(scores);
  }
}

package dev.starling.cluster.reporter;

import dev.starling.cluster.measure.LaneScores;
import dev.starling.cluster.measure.ModelMoments;
import dev.starling.measure.LearnerScore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The scores of a node's learners, by ascending learner. */
record NodeScores(List<LearnerScore> learners, ModelMoments consensus) {

  static NodeScores of(List<LaneScores> lanes) {
    List<LearnerScore> all = new ArrayList<>();
    ModelMoments consensus = ModelMoments.NONE;
    for (LaneScores lane : lanes) {
      all.addAll(lane.scores());
      consensus = consensus.plus(lane.consensus());
    }
    all.sort(Comparator.comparingInt(LearnerScore::learner));
    return new NodeScores(List.copyOf(all), consensus);
  }
}

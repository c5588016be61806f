package dev.starling.cluster.reporter;

import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.LearnerScore;
import java.util.List;

/**
 * Removes from a site's messages to the coordinator what would reveal its model or its rows. The
 * moments of one learner's model are that model, so they never leave. Stateless.
 */
final class SiteRedaction {
  private SiteRedaction() {}

  /**
   * Returns the message that may leave.
   *
   * @param releasesLosses whether the scores on the validation set may stay in it
   */
  static CoordinatorMessage of(CoordinatorMessage message, boolean releasesLosses) {
    if (message instanceof CoordinatorMessage.Scored scored) {
      return new CoordinatorMessage.Scored(
          scored.runId(),
          scored.node(),
          releasesLosses ? scored.scores() : blank(scored.scores()),
          releasesLosses ? scored.samples() : 0,
          ConsensusMoments.NONE);
    }
    if (message instanceof CoordinatorMessage.NodeEnded ended) {
      return new CoordinatorMessage.NodeEnded(
          ended.report(),
          releasesLosses ? ended.validation() : blank(ended.validation()),
          blank(ended.test()),
          ConsensusMoments.NONE);
    }
    return message;
  }

  static ResumedLearner of(ResumedLearner back) {
    return new ResumedLearner(
        back.learner(),
        back.incarnation(),
        back.updates(),
        back.origin(),
        back.donor(),
        Double.NaN);
  }

  private static List<LearnerScore> blank(List<LearnerScore> scores) {
    return scores.stream()
        .map(
            score ->
                new LearnerScore(
                    score.learner(), score.updates(), Double.NaN, Double.NaN, score.quarantined()))
        .toList();
  }
}

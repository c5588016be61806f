package dev.starling.ops.results;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.NodeLink;
import dev.starling.measure.RunProgress;
import dev.starling.ops.text.TransportText;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.Problem;
import dev.starling.summary.TransportSummary;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether silent links explain why the final models of a run differ. Models also differ by
 * configuration, as on a sparse graph, so a silence that healed in time explains nothing. A link
 * has healed once it has worked again for as long as it was silent, or for 20 pushes per learner.
 * Stateless.
 */
public final class SilentLinkDiagnosis {
  /** Pushes per learner after which gossip has made up for a silence of any length. */
  private static final double PUSHES_TO_AGREE = 20;

  private SilentLinkDiagnosis() {}

  /**
   * Returns the problem of a run whose final models differ; empty if no link is to blame.
   *
   * @param last the run's final progress
   */
  public static Optional<Problem> of(TransportSummary transport, RunProgress last) {
    double pushes = (double) last.totals().get(LearnerCounter.PUSHES_MIXED) / last.learners();
    return of(transport, last.elapsedSeconds(), pushes / last.elapsedSeconds());
  }

  /**
   * @param gossipRate pushes per second and learner
   */
  static Optional<Problem> of(TransportSummary transport, double runSeconds, double gossipRate) {
    List<NodeLink> unhealed =
        transport.links().stream()
            .filter(link -> !hasHealedInTime(link, runSeconds, gossipRate))
            .toList();
    if (unhealed.isEmpty()) {
      return Optional.empty();
    }
    boolean isOne = unhealed.size() == 1;
    return Optional.of(
        new Problem(
            "the learners ended with different models",
            "the %s from %s carried no models for %s%s s of %s s"
                .formatted(
                    isOne ? "link" : "links",
                    TransportText.names(unhealed),
                    isOne ? "" : "up to ",
                    NumberFormats.fixed(unhealed.get(0).silentSeconds(), 1),
                    NumberFormats.fixed(runSeconds, 1)),
            "starling doctor --join between these machines, and open a data port"));
  }

  /** A link whose node has left is not to blame: that node's learners restarted elsewhere. */
  private static boolean hasHealedInTime(NodeLink link, double runSeconds, double gossipRate) {
    if (!link.hasBeenSilent() || link.hasState(NodeLink.CLOSED)) {
      return true;
    }
    double workedSeconds = runSeconds - link.silentUntilSeconds();
    return link.hasState(NodeLink.OK)
        && (workedSeconds >= link.silentSeconds() || workedSeconds * gossipRate >= PUSHES_TO_AGREE);
  }
}

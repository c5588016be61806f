package dev.starling.ops.report;

import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.precise;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.ops.text.GossipText;
import dev.starling.ops.text.QualityText;
import dev.starling.summary.AccuracySummary;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.ControlSummary;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import java.util.Optional;

/**
 * The report's overall assessment of a run. Compares the worst learner with both baselines on the
 * test set: it should come close to centralised SGD and beat the median of the local-only baseline.
 * A run with a {@link dev.starling.summary.Problem} or a diverged model fails regardless of its
 * scores. Immutable.
 *
 * @param outcome the category
 * @param headline a short statement of the outcome
 * @param detail an explanation with the numbers
 */
record BaselineVerdict(Outcome outcome, String headline, String detail) {
  /** Maximum absolute accuracy gap between the worst learner and centralised SGD. */
  static final double ACCURACY_MARGIN = 0.02;

  /** Maximum relative excess of the worst learner's loss over that of centralised SGD. */
  static final double LOSS_MARGIN = 0.05;

  private static final BaselineVerdict NO_SCORE =
      new BaselineVerdict(
          Outcome.UNKNOWN,
          "No score",
          "No learner ended with a finite loss, or none was evaluated.");

  /** The result of the comparison with the baselines. */
  enum Outcome {
    /** Close to centralised SGD, and better than local-only training. */
    WORKED("Every learner is close to centralised SGD"),
    /** Close to centralised SGD, but so is local-only training. */
    NOT_NEEDED("Close to centralised SGD, but so is local-only training"),
    /** Better than local-only training, but not close to centralised SGD. */
    HELPED("Better than local-only training, but worse than centralised SGD"),
    /**
     * Neither close to centralised SGD nor better than local-only training; or the run diverged or
     * has a problem.
     */
    FAILED("Training failed: at least one learner is no better than local-only training"),
    /** No baselines or no scores are available. */
    UNKNOWN("Not compared with the baselines");

    private final String headline;

    Outcome(String headline) {
      this.headline = headline;
    }
  }

  /** The test accuracies of the learners, or their test losses if the model is no classifier. */
  record Scores(boolean areAccuracies, double worst, double median) {
    /** Returns empty if no learner has a score. */
    static Optional<Scores> of(RunSummary summary) {
      AccuracySummary accuracy = summary.accuracy();
      return accuracy != null
          ? Optional.of(new Scores(true, accuracy.min(), accuracy.median()))
          : Optional.ofNullable(summary.loss())
              .map(loss -> new Scores(false, loss.max(), loss.median()));
    }

    String text(double score) {
      return areAccuracies ? share(score) : precise(score);
    }

    String ofWorst() {
      return "The worst learner's test %s is %s"
          .formatted(areAccuracies ? "accuracy" : "loss", text(worst));
    }
  }

  static BaselineVerdict of(RunSummary summary) {
    BaselineVerdict scored =
        Scores.of(summary).map(scores -> ofScores(scores, summary.bounds())).orElse(NO_SCORE);
    String detail = scored.detail + linkNotice(summary.gossip());
    if (summary.learnersDiverged() > 0) {
      String headline =
          "Training diverged: %s of %s ended without a usable model"
              .formatted(
                  count(summary.learnersDiverged()),
                  NumberFormats.learners(summary.run().learners()));
      return new BaselineVerdict(Outcome.FAILED, headline, detail);
    }
    String start = summary.run().isInterrupted() ? "Interrupted. " : "";
    if (summary.problems() != null) {
      return new BaselineVerdict(Outcome.FAILED, start + "The run ended with a problem", detail);
    }
    if (summary.weighted() != null && scored.hasFailed()) {
      String headline = "No verdict: the baselines' scores ignore the run's weights";
      return new BaselineVerdict(Outcome.UNKNOWN, start + headline, detail);
    }
    return new BaselineVerdict(scored.outcome, start + scored.headline, detail);
  }

  boolean hasFailed() {
    return outcome == Outcome.FAILED;
  }

  /** Returns a space and a sentence on what limited the gossip; "" if nothing did. */
  private static String linkNotice(GossipSummary gossip) {
    ControlSummary control = gossip == null ? null : gossip.control();
    if (control != null && control.lackedCores()) {
      return " Busy cores delayed the gossip between machines.";
    }
    if (control != null && control.lackedPeers()) {
      return " A lost node delayed the gossip between machines until its loss was detected.";
    }
    if (control != null && control.leftStalenessToLink()) {
      return " The link between machines set the staleness; --max-staleness bounds it.";
    }
    return gossip != null && gossip.isHeldBack()
        ? " Gossip was limited by " + GossipText.backPressure(gossip.clamp()) + "."
        : "";
  }

  private static BaselineVerdict ofScores(Scores scores, BaselineSummary bounds) {
    if (bounds == null) {
      return uncompared(scores, "no baselines were trained (--no-baselines, or skipped)");
    }
    if (bounds.shortenedTo() != null) {
      return uncompared(scores, QualityText.shortened(bounds));
    }
    if (bounds.centralised() == null || bounds.isolated() == null) {
      return uncompared(scores, "a baseline ended without a score");
    }
    double worst = scores.worst();
    double centralised = bounds.centralised();
    double local = bounds.isolated().median();
    String detail =
        scores.ofWorst()
            + gap(scores, centralised)
            + " The median of the local-only baseline is "
            + scores.text(local)
            + ".";
    return scores.areAccuracies()
        ? compared(centralised - worst <= ACCURACY_MARGIN, worst > local, detail)
        : compared(worst <= (1 + LOSS_MARGIN) * centralised, worst < local, detail);
  }

  private static String gap(Scores scores, double centralised) {
    if (!scores.areAccuracies()) {
      return "; centralised SGD's is " + precise(centralised) + ".";
    }
    // The difference of the rounded scores, which stand beside it.
    long tenths = Math.abs(Math.round(1000 * centralised) - Math.round(1000 * scores.worst()));
    String side = centralised < scores.worst() ? "above" : "below";
    return ", %s points %s centralised SGD (%s)."
        .formatted(fixed(tenths / 10.0, 1), side, share(centralised));
  }

  private static BaselineVerdict uncompared(Scores scores, String reason) {
    String detail =
        "%s, and the median learner's is %s. %s"
            .formatted(scores.ofWorst(), scores.text(scores.median()), HtmlPage.sentence(reason));
    return new BaselineVerdict(Outcome.UNKNOWN, Outcome.UNKNOWN.headline, detail);
  }

  private static BaselineVerdict compared(boolean isClose, boolean beatsLocalOnly, String detail) {
    Outcome ifClose = beatsLocalOnly ? Outcome.WORKED : Outcome.NOT_NEEDED;
    Outcome outcome = isClose ? ifClose : beatsLocalOnly ? Outcome.HELPED : Outcome.FAILED;
    return new BaselineVerdict(outcome, outcome.headline, detail);
  }
}

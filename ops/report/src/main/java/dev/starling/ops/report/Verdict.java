package dev.starling.ops.report;

import dev.starling.summary.AccuracySummary;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.Clamp;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import dev.starling.summary.Spread;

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
record Verdict(Outcome outcome, String headline, String detail) {
  /** Maximum absolute accuracy gap between the worst learner and centralised SGD. */
  static final double ACCURACY_MARGIN = 0.02;

  /** Maximum relative excess of the worst learner's loss over that of centralised SGD. */
  static final double LOSS_MARGIN = 0.05;

  /** The result of the comparison with the baselines. */
  enum Outcome {
    /** Close to centralised SGD, and better than local-only training. */
    WORKED,
    /** Close to centralised SGD, but so is local-only training. */
    NOT_NEEDED,
    /** Better than local-only training, but not close to centralised SGD. */
    HELPED,
    /**
     * Neither close to centralised SGD nor better than local-only training; or the run diverged or
     * has a problem.
     */
    FAILED,
    /** No baselines or no scores are available. */
    UNKNOWN
  }

  static Verdict of(RunSummary summary) {
    Verdict verdict = ofScores(summary).with(linkNotice(summary.gossip()));
    if (summary.weighted() != null && verdict.outcome == Outcome.FAILED) {
      verdict =
          new Verdict(
              Outcome.UNKNOWN,
              "No verdict: the baselines' scores ignore the run's weights",
              verdict.detail);
    }
    int diverged = summary.learnersDiverged();
    if (diverged > 0) {
      return new Verdict(
          Outcome.FAILED,
          "Training diverged: %s of %s ended without a usable model"
              .formatted(
                  NumberFormats.count(diverged),
                  NumberFormats.count(summary.run().learners())
                      + (summary.run().learners() == 1 ? " learner" : " learners")),
          verdict.detail);
    }
    if (summary.problems() != null) {
      verdict = new Verdict(Outcome.FAILED, "The run ended with a problem", verdict.detail);
    }
    return summary.run().isInterrupted()
        ? new Verdict(verdict.outcome, "Interrupted. " + verdict.headline, verdict.detail)
        : verdict;
  }

  private Verdict with(String sentence) {
    return new Verdict(outcome, headline, sentence.isEmpty() ? detail : detail + " " + sentence);
  }

  private static String linkNotice(GossipSummary gossip) {
    if (gossip != null && gossip.control() != null && gossip.control().lackedCores()) {
      return "Busy cores delayed the gossip between machines.";
    }
    if (gossip != null && gossip.control() != null && gossip.control().lackedPeers()) {
      return "A lost node delayed the gossip between machines until its loss was detected.";
    }
    if (gossip != null && gossip.control() != null && gossip.control().leftStalenessToLink()) {
      return "The link between machines set the staleness; --max-staleness bounds it.";
    }
    if (gossip == null || !gossip.isHeldBack()) {
      return "";
    }
    Clamp clamp = gossip.clamp();
    return "Back-pressure from the link or lane limited gossip for %s of the learners' time: %s pushes per second%s."
        .formatted(
            NumberFormats.share(clamp.share()),
            NumberFormats.precise(clamp.carriedRate()),
            clamp.predictedStaleness() == null
                ? ""
                : ", which gives a staleness of "
                    + NumberFormats.precise(clamp.predictedStaleness()));
  }

  private static Verdict ofScores(RunSummary summary) {
    BaselineSummary bounds = summary.bounds();
    boolean compared =
        bounds != null
            && bounds.centralised() != null
            && bounds.isolated() != null
            && bounds.shortenedTo() == null;
    if (summary.accuracy() != null) {
      return compared
          ? ofAccuracy(summary.accuracy(), bounds)
          : uncompared(
              "accuracy",
              NumberFormats.share(summary.accuracy().min()),
              NumberFormats.share(summary.accuracy().median()),
              bounds);
    }
    if (summary.loss() != null) {
      return compared
          ? ofLoss(summary.loss(), bounds)
          : uncompared(
              "loss",
              NumberFormats.precise(summary.loss().max()),
              NumberFormats.precise(summary.loss().median()),
              bounds);
    }
    return new Verdict(
        Outcome.UNKNOWN, "No score", "No learner ended with a finite loss, or none was evaluated.");
  }

  private static Verdict ofAccuracy(AccuracySummary accuracy, BaselineSummary bounds) {
    double gap = bounds.centralised() - accuracy.min();
    Outcome outcome = outcome(gap <= ACCURACY_MARGIN, accuracy.min() > bounds.isolated().median());
    return new Verdict(
        outcome,
        headline(outcome),
        ("The worst learner's test accuracy is %s, %s points %s centralised SGD (%s)."
                + " The median of the local-only baseline is %s.")
            .formatted(
                NumberFormats.share(accuracy.min()),
                // The difference of the rounded scores, which stand beside it.
                NumberFormats.percent(
                    Math.abs(
                            Math.round(1000 * bounds.centralised())
                                - Math.round(1000 * accuracy.min()))
                        / 1000.0),
                gap < 0 ? "above" : "below",
                NumberFormats.share(bounds.centralised()),
                NumberFormats.share(bounds.isolated().median())));
  }

  private static Verdict ofLoss(Spread loss, BaselineSummary bounds) {
    boolean close = loss.max() <= (1 + LOSS_MARGIN) * bounds.centralised();
    Outcome outcome = outcome(close, loss.max() < bounds.isolated().median());
    return new Verdict(
        outcome,
        headline(outcome),
        ("The worst learner's test loss is %s; centralised SGD's is %s."
                + " The median of the local-only baseline is %s.")
            .formatted(
                NumberFormats.precise(loss.max()),
                NumberFormats.precise(bounds.centralised()),
                NumberFormats.precise(bounds.isolated().median())));
  }

  private static Verdict uncompared(
      String measure, String worst, String median, BaselineSummary bounds) {
    String reason;
    if (bounds == null) {
      reason = "No baselines were trained (--no-baselines, or skipped).";
    } else if (bounds.shortenedTo() != null) {
      reason =
          "The baselines were cut to %s updates per learner; with --updates they are as long as the run."
              .formatted(NumberFormats.count(bounds.shortenedTo()));
    } else {
      reason = "A baseline ended without a score.";
    }
    return new Verdict(
        Outcome.UNKNOWN,
        "Not compared with the baselines",
        "The worst learner's test %s is %s, and the median learner's is %s. %s"
            .formatted(measure, worst, median, reason));
  }

  private static Outcome outcome(boolean close, boolean beatsLocalOnly) {
    if (close) {
      return beatsLocalOnly ? Outcome.WORKED : Outcome.NOT_NEEDED;
    }
    return beatsLocalOnly ? Outcome.HELPED : Outcome.FAILED;
  }

  private static String headline(Outcome outcome) {
    return switch (outcome) {
      case WORKED -> "Every learner is close to centralised SGD";
      case NOT_NEEDED -> "Close to centralised SGD, but so is local-only training";
      case HELPED -> "Better than local-only training, but worse than centralised SGD";
      case FAILED -> "Training failed: at least one learner is no better than local-only training";
      case UNKNOWN -> "";
    };
  }
}

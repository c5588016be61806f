package dev.starling.ops.text;

import dev.starling.summary.BaselineSummary;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import dev.starling.summary.Spread;
import dev.starling.summary.StartSummary;
import dev.starling.summary.ValidationSummary;
import dev.starling.summary.WeightedMetrics;
import dev.starling.summary.WeightedScore;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Formats the model quality section of a run summary: test metrics, baselines and the model's path.
 * Not thread-safe.
 */
final class QualityText {
  private final SummaryLines lines;

  private QualityText(SummaryLines lines) {
    this.lines = lines;
  }

  /**
   * Appends the available quality metrics to {@code lines}.
   *
   * @param model the median learner's model file; empty if there is none
   */
  static void add(RunSummary summary, Optional<Path> model, SummaryLines lines) {
    QualityText text = new QualityText(lines);
    text.accuracy(summary);
    text.numbers(summary);
    text.loss(summary.loss());
    text.weighted(summary.weighted(), summary.weightedMetrics());
    text.start(summary.start());
    SummaryText.overfitted(summary).ifPresent(line -> lines.add("overfitted", "%s", line));
    if (summary.bounds() != null) {
      text.bounds(summary.bounds(), summary.bounds().areAccuracies(summary.accuracy()));
    }
    ValidationSummary validation = summary.validation();
    boolean isBest = validation != null && validation.bestUpdates() != null;
    model.ifPresent(
        file ->
            lines.add(
                "model",
                "%s  %s; all models are in models/",
                file,
                summary.start() != null && summary.start().saved()
                    ? "the start model"
                    : isBest ? "best by validation loss" : "median learner"));
    if (isBest) {
      lines.add(
          "best model",
          "%s",
          validation.bestUpdates() == 0
              ? "the %s model was kept: training did not lower its held-out loss"
                  .formatted(summary.start() == null ? "initial" : "start")
              : "after " + NumberFormats.count(validation.bestUpdates()) + " updates per learner");
    }
    if (summary.notes() != null) {
      summary.notes().forEach(note -> lines.add("note", "%s", note));
    }
  }

  private void start(StartSummary start) {
    if (start != null) {
      lines.add(
          "start model",
          "%s on the test set%s",
          start.test().describe(),
          start.weightedLoss() == null
              ? ""
              : "; weighted loss " + NumberFormats.compact(start.weightedLoss()));
    }
  }

  private void weighted(WeightedScore weighted, WeightedMetrics metrics) {
    if (metrics != null) {
      lines.add("weighted", "%s", metrics.describe());
    }
    if (weighted != null) {
      lines.add(
          metrics == null ? "weighted" : "",
          "loss %s; the best constant prediction gives %s. The other scores are unweighted",
          NumberFormats.compact(weighted.loss()),
          NumberFormats.compact(weighted.lossOfConstant()));
    }
  }

  private void accuracy(RunSummary summary) {
    if (summary.accuracy() == null) {
      return;
    }
    lines.add(
        "accuracy", "%s  across learners, on the test set", shares(summary.accuracy().spread()));
    if (summary.classes() != null) {
      lines.add("", "%s", ScoreText.largest(summary.classes()));
    }
    Double seconds = summary.accuracy().worstSecondsTo80();
    lines.detail(
        "",
        "worst learner reached 80 %% validation accuracy: %s",
        seconds == null ? "never" : "after " + NumberFormats.fixed(seconds, 1) + " s");
  }

  private void numbers(RunSummary summary) {
    if (summary.rmse() == null) {
      return;
    }
    lines.add(
        "rmse",
        "%s%s",
        compacts(summary.rmse()),
        ScoreText.unit(summary.target() == null ? "" : summary.target()));
    if (summary.r2() == null) {
      lines.add("R²", "undefined: all test samples have the same target");
    } else {
      lines.add(
          "R²",
          "worst %s  median %s  best %s  %s",
          NumberFormats.fixed(summary.r2().min(), 3),
          NumberFormats.fixed(summary.r2().median(), 3),
          NumberFormats.fixed(summary.r2().max(), 3),
          ScoreText.R2_MEANING);
    }
  }

  private void loss(Spread loss) {
    lines.add("loss", "%s", loss == null ? "not finite for any learner" : compacts(loss));
  }

  private void bounds(BaselineSummary bounds, boolean accuracy) {
    if (bounds.centralised() != null) {
      lines.add(
          "centralised",
          "%s  baseline: one model trained on the pooled data",
          accuracy
              ? NumberFormats.percent(bounds.centralised()) + " %"
              : "loss " + NumberFormats.compact(bounds.centralised()));
    }
    if (bounds.isolated() != null) {
      lines.add(
          "local-only",
          "%s  baseline: the same learners, no gossip",
          accuracy ? shares(bounds.isolated()) : "loss " + compacts(bounds.isolated()));
    }
    if (bounds.shortenedTo() != null) {
      lines.add(
          "",
          "the baselines were cut to %s updates per learner; with --updates they are as long as the run",
          NumberFormats.count(bounds.shortenedTo()));
      lines.add("", "a lead over these baselines may come from the longer training alone");
    }
  }

  private static String compacts(Spread spread) {
    return "min %s  median %s  max %s"
        .formatted(
            NumberFormats.compact(spread.min()),
            NumberFormats.compact(spread.median()),
            NumberFormats.compact(spread.max()));
  }

  private static String shares(Spread spread) {
    return "worst %s %%  median %s %%  best %s %%"
        .formatted(
            NumberFormats.percent(spread.min()),
            NumberFormats.percent(spread.median()),
            NumberFormats.percent(spread.max()));
  }
}

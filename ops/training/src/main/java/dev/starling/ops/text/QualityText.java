package dev.starling.ops.text;

import static dev.starling.ops.text.FactList.clause;
import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.measure.Spread;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.FitSummary;
import dev.starling.summary.RunSummary;
import dev.starling.summary.StartSummary;
import dev.starling.summary.WeightedMetrics;
import dev.starling.summary.WeightedScore;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** Words the quality of a run's models: test metrics, baselines and the model's path. Stateless. */
public final class QualityText {
  private QualityText() {}

  /**
   * Appends the available quality metrics, without those per class.
   *
   * @param model the median learner's model file; empty if there is none
   */
  public static void add(RunSummary summary, Optional<Path> model, FactList facts) {
    if (summary.accuracy() != null) {
      accuracy(summary, facts);
    }
    if (summary.rmse() != null) {
      regression(summary, facts);
    }
    facts.put(
        "loss", summary.loss() == null ? "not finite for any learner" : compacts(summary.loss()));
    if (summary.scores() != null) {
      summary.scores().forEach((name, score) -> facts.put(name, compacts(score.spread())));
    }
    weighted(summary.weighted(), summary.weightedMetrics(), facts);
    StartSummary start = summary.start();
    if (start != null) {
      String weighted = clause("; weighted loss %s", start.weightedLoss());
      facts.put("start model", start.test().describe() + " on the test set" + weighted);
    }
    overfitted(summary).ifPresent(line -> facts.put("overfitted", line));
    if (summary.bounds() != null) {
      baselines(summary.bounds(), summary.bounds().areAccuracies(summary.accuracy()), facts);
    }
    savedModel(summary, model, facts);
    if (summary.notes() != null) {
      summary.notes().forEach(note -> facts.put("note", note));
    }
  }

  /** Returns a one-line overfitting warning; empty unless the model clearly overfits. */
  public static Optional<String> overfitted(RunSummary summary) {
    return Optional.ofNullable(summary.fit())
        .filter(FitSummary::isOverfitted)
        .map(fit -> fit.describeGap() + ": try " + overfittingRemedy(summary));
  }

  /** Returns what helps against overfitting. */
  public static String overfittingRemedy(RunSummary summary) {
    boolean hasStoppedEarly = isBest(summary) || "patience".equals(summary.run().exit());
    return (hasStoppedEarly ? "" : "early stopping with --patience, ")
        + "more data, a higher steps.weight-decay or a smaller --model";
  }

  private static boolean isBest(RunSummary summary) {
    return summary.validation() != null && summary.validation().bestUpdates() != null;
  }

  private static String monitored(RunSummary summary) {
    return Objects.requireNonNullElse(summary.validation().monitor(), "loss");
  }

  private static void savedModel(RunSummary summary, Optional<Path> model, FactList facts) {
    String origin =
        summary.start() != null && summary.start().saved()
            ? "the start model"
            : isBest(summary) ? "best by validation " + monitored(summary) : "median learner";
    model.ifPresent(
        file -> facts.put("model", file + "  " + origin + "; all models are in models/"));
    if (isBest(summary)) {
      long updates = summary.validation().bestUpdates();
      String kept = summary.start() == null ? "initial" : "start";
      facts.put(
          "best model",
          updates == 0
              ? "the "
                  + kept
                  + " model was kept: training did not "
                  + (summary.validation().monitor() == null ? "lower" : "improve")
                  + " its held-out "
                  + monitored(summary)
              : "after " + count(updates) + " updates per learner");
    }
  }

  private static void weighted(WeightedScore weighted, WeightedMetrics metrics, FactList facts) {
    facts.topic("weighted");
    if (metrics != null) {
      facts.add("%s", metrics.describe());
    }
    if (weighted != null) {
      facts.add(
          "loss %s; the best constant prediction gives %s. The other scores are unweighted",
          compact(weighted.loss()), compact(weighted.lossOfConstant()));
    }
  }

  private static void accuracy(RunSummary summary, FactList facts) {
    String mean =
        summary.accuracy().mean() == null ? "" : "  mean " + share(summary.accuracy().mean());
    facts.put(
        "accuracy",
        shares(summary.accuracy().spread()) + mean + "  across learners, on the test set");
    if (summary.classes() != null) {
      ScoreText.addMajority(summary.classes(), facts);
    }
    Double seconds = summary.accuracy().worstSecondsTo80();
    facts.detail(
        "worst learner reached 80 %% validation accuracy: %s",
        seconds == null ? "never" : "after " + fixed(seconds, 1) + " s");
  }

  private static void regression(RunSummary summary, FactList facts) {
    facts.put("rmse", compacts(summary.rmse()) + ScoreText.unit(summary.target()));
    Spread r2 = summary.r2();
    facts.topic("R²");
    if (r2 == null) {
      facts.add("undefined: all test samples have the same target");
    } else {
      facts.add(
          "worst %s  median %s  best %s  %s",
          fixed(r2.min(), 3), fixed(r2.median(), 3), fixed(r2.max(), 3), ScoreText.R2_MEANING);
    }
  }

  private static void baselines(BaselineSummary bounds, boolean areAccuracies, FactList facts) {
    Double centralised = bounds.centralised();
    if (centralised != null) {
      String score = areAccuracies ? share(centralised) : "loss " + compact(centralised);
      facts.put("centralised", score + "  baseline: one model trained on the pooled data");
    }
    Spread local = bounds.isolated();
    if (local != null) {
      String scores = areAccuracies ? shares(local) : "loss " + compacts(local);
      facts.put("local-only", scores + "  baseline: the same learners, no gossip");
    }
    if (bounds.shortenedTo() != null) {
      facts.topic("");
      facts.add("%s", shortened(bounds));
      facts.add("a lead over these baselines may come from the longer training alone");
    }
  }

  /** Says that the baselines were shorter than the run. */
  public static String shortened(BaselineSummary bounds) {
    return "the baselines were cut to %s updates per learner; with --updates they are as long as the run"
        .formatted(count(bounds.shortenedTo()));
  }

  private static String compacts(Spread spread) {
    return "min %s  median %s  max %s"
        .formatted(compact(spread.min()), compact(spread.median()), compact(spread.max()));
  }

  private static String shares(Spread spread) {
    return "worst %s  median %s  best %s"
        .formatted(share(spread.min()), share(spread.median()), share(spread.max()));
  }
}

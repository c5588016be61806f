package dev.starling.ops.sites;

import dev.starling.algorithm.Setting;
import dev.starling.data.HeapFullException;
import dev.starling.federation.Participation;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteProgress;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.text.FactList;
import dev.starling.run.RunDescription;
import dev.starling.site.Answer;
import dev.starling.site.PooledValidation;
import dev.starling.site.SiteState;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Words the progress and the faults of a run among sites for a terminal. Stateless. */
final class SitesText {
  static final String TRY_TABULAR =
      "with this many rows, --model tabular is usually better than a linear model; each site must"
          + " list tabular under models in its site.conf";

  private SitesText() {}

  static String heavyTail(String column) {
    return "column '%s' seems to have a heavy tail, which squeezes most of its scaled values together; give the sites' tables its logarithm, or use --model tabular"
        .formatted(column);
  }

  /**
   * Returns the error for a line that quotes sites' faults.
   *
   * @param code the exit code, unless a site asks for a larger heap
   */
  static RunFailedException failure(String line, ExitCode code) {
    return new RunFailedException(
        FactList.printable(line),
        null,
        HeapFullException.isOutOfMemoryMessage(line) ? ExitCode.ENVIRONMENT : code);
  }

  /** Returns why an answer is not the one that was hoped for. */
  static SiteFault fault(Answer answer) {
    if (answer instanceof Answer.Failure failure && !failure.fault().isNone()) {
      return failure.fault();
    }
    if (answer instanceof Answer.AwaitingApproval) {
      return new SiteFault(SiteFault.UNAPPROVED, "its owner has not approved the request");
    }
    if (answer instanceof Answer.Running running) {
      return running.state().fault().isNone()
          ? new SiteFault(SiteFault.UNFINISHED, "it still waits for other sites")
          : running.state().fault();
    }
    return new SiteFault(
        SiteFault.ERROR, "it gave the unexpected answer " + answer.getClass().getSimpleName());
  }

  static String named(List<String> sites) {
    return (sites.size() == 1 ? "site " : "sites ") + String.join(", ", sites);
  }

  /** Returns the line about the plateau and the best model. */
  static String ending(PooledCurve curve) {
    if (curve.points().stream().anyMatch(point -> point.updates() == 0)) {
      return "no model had a lower validation loss than the start model, which is kept";
    }
    String plateau =
        curve.anneal().isPresent()
            ? String.format(
                Locale.ROOT,
                "the validation loss levelled off after %,d updates",
                curve.anneal().fromUpdates())
            : curve.bestUpdates() > 0
                    && curve.points().stream()
                        .anyMatch(point -> point.updates() > curve.bestUpdates())
                ? "the last model was not the best"
                : "the run ended before the validation loss had levelled off";
    return curve.points().stream()
        .filter(point -> point.updates() == curve.bestUpdates())
        .findFirst()
        .map(best ->
            String.format(
                Locale.ROOT,
                "%s; the best model has the loss %.4f, after %,d updates",
                plateau,
                best.loss(),
                best.updates()))
        .orElse(plateau);
  }

  /**
   * Returns the line of progress of the sites that train. If the run chooses its best model on a
   * pooled curve, the loss is from that curve, so that the two can be compared.
   *
   * @param all the latest states of all sites
   */
  static String progress(List<SiteState> states, List<SiteState> all) {
    double loss =
        marks(all).isEmpty()
            ? SiteState.Validation.pooled(states.stream().map(SiteState::validation).toList())
                .loss()
            : PooledValidation.latestLoss(marks(all), marks(states));
    return String.format(
        Locale.ROOT,
        "%5.0f s  %d sites  %.0f updates each%s",
        states.stream().mapToLong(state -> state.progress().elapsedNs()).max().orElse(0) / 1e9,
        states.size(),
        states.stream().mapToLong(state -> state.progress().updates()).average().orElse(0),
        Double.isNaN(loss) ? "" : String.format(Locale.ROOT, "  validation loss %.4f", loss));
  }

  private static List<PooledValidation.State> marks(List<SiteState> states) {
    return states.stream().flatMap(state -> state.marks().stream().limit(1)).toList();
  }

  /**
   * Returns the line about the models that the sites have sent each other; empty if there were
   * none.
   */
  static String exchanges(List<Participation> sites) {
    List<SiteProgress> senders =
        sites.stream().map(Participation::progress).filter(each -> each.pushesSent() > 0).toList();
    if (senders.isEmpty()) {
      return "";
    }
    return String.format(
        Locale.ROOT,
        "gossip      %,d pushes, %.1f MB, at the end with %s bits per parameter\n",
        senders.stream().mapToLong(SiteProgress::pushesSent).sum(),
        senders.stream().mapToLong(SiteProgress::bytesSent).sum() / 1e6,
        senders.stream()
            .map(SiteProgress::bits)
            .distinct()
            .sorted()
            .map(String::valueOf)
            .collect(Collectors.joining(" or ")));
  }

  /** Returns the line that announces a run with DP-SGD. */
  static String privacy(RunDescription run) {
    return "DP-SGD: each site spends ε = %s, δ = %s on %d steps"
        .formatted(
            Setting.format(run.privacy().epsilon()),
            Setting.format(run.privacy().delta()),
            run.stepsPerLearner());
  }
}

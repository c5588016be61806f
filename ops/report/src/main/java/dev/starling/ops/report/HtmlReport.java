package dev.starling.ops.report;

import static dev.starling.ops.text.FactList.clause;
import static dev.starling.summary.NumberFormats.bytes;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.precise;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.report.HtmlPage.Role;
import dev.starling.ops.results.ReportInput;
import dev.starling.ops.text.ClientTable;
import dev.starling.ops.text.FactList;
import dev.starling.ops.text.MembershipText;
import dev.starling.ops.text.QualityText;
import dev.starling.ops.text.StalenessText;
import dev.starling.ops.text.SummaryText;
import dev.starling.rundir.SplitTable;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.Problem;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The HTML report of a run. Not thread-safe. */
public final class HtmlReport {
  private static final int SPLIT_ROWS_MAX = 64;
  private static final int SPLIT_CLASSES_MAX = 20;

  private final ReportInput input;
  private final RunSummary summary;
  private final Map<String, Plot> plots;
  private final Optional<ModelSections> model;
  private final BaselineVerdict verdict;
  private final boolean hasProblem;
  private final HtmlPage page;

  private HtmlReport(ReportInput input, List<Plot> plots, Optional<ModelSections> model) {
    this.input = input;
    this.model = model;
    this.plots = plots.stream().collect(Collectors.toMap(Plot::name, Function.identity()));
    summary = input.summary();
    verdict = BaselineVerdict.of(summary);
    hasProblem = summary.problems() != null || summary.learnersDiverged() > 0;
    // The page leads with the model, unless the run has a problem or has no model.
    String headline =
        model.filter(any -> !hasProblem).map(ModelSections::headline).orElse(verdict.headline());
    page = new HtmlPage(title(summary), headline, verdict.hasFailed());
  }

  /**
   * Renders the report.
   *
   * @param plots the result of {@link Plots#all}; missing plots are omitted
   * @param model the sections that have been built from {@code input.model()}
   */
  static String render(ReportInput input, List<Plot> plots, Optional<ModelSections> model) {
    return new HtmlReport(input, plots, model).render();
  }

  private String render() {
    header();
    model.ifPresent(sections -> sections.write(page));
    clients();
    gossip();
    comparison();
    staleness();
    data();
    learners();
    summary();
    origin();
    return page.finish();
  }

  private static String title(RunSummary summary) {
    String state =
        summary.learnersDiverged() > 0
            ? " (diverged)"
            : summary.run().isInterrupted() ? " (interrupted)" : "";
    return "Starling run " + summary.run().id() + state;
  }

  private void header() {
    if (summary.problems() != null) {
      for (Problem problem : summary.problems()) {
        String advice = "Likely, " + problem.cause() + ". Try " + problem.remedy() + ".";
        page.finding(HtmlPage.sentence(problem.what()), advice, true);
      }
    }
    if (model.isPresent()) {
      if (!hasProblem && verdict.hasFailed()) {
        page.paragraph(Role.PROBLEM, verdict.headline() + ".");
      }
      page.paragraph(
          Role.LEAD, (hasProblem ? model.get().headline() + ". " : "") + model.get().lead());
    }
    page.paragraph(Role.FACTS, setup(summary.run()));
  }

  private String setup(RunIdentity run) {
    return Stream.of(
            NumberFormats.learners(run.learners()),
            run.dataName(),
            run.split(),
            run.model(),
            count(SummaryText.meanUpdates(summary)) + " updates per learner",
            fixed(run.seconds(), 1) + ("virtual".equals(run.host()) ? " s of virtual time" : " s"),
            "seed " + run.seed())
        .filter(Objects::nonNull)
        .collect(Collectors.joining(" · "));
  }

  private void clients() {
    if (summary.sites() != null) {
      ClientTable clients = new ClientTable(summary.sites(), summary.bounds());
      String caveat = " With few test samples, a small gain or loss is noise.";
      page.section("Clients").paragraph(HtmlPage.sentence(clients.caption()) + caveat);
      page.table("classes", clients.table(LearnerTables.ROWS_MAX));
    }
  }

  private void gossip() {
    page.section(summary.run().learners() == 1 ? "Training" : "Gossip");
    page.finding(verdict.headline() + ".", verdict.detail(), false);
    page.group("tiles", this::tiles);
    wideFigure("accuracy-seconds");
    halfFigures("accuracy-updates", "accuracy-bytes", "loss-seconds", "consensus-seconds");
    halfFigures(
        input.metrics().customMetrics().stream()
            .map(name -> "metric-" + name + "-updates")
            .toArray(String[]::new));
  }

  private void tiles() {
    BaselineVerdict.Scores.of(summary).ifPresent(this::scoreTiles);
    if (summary.r2() != null) {
      page.tile(
          "gossip",
          "R², worst learner",
          fixed(summary.r2().min(), 3),
          "predicting the mean scores 0");
    }
    MeasuredStaleness staleness = summary.staleness();
    if (summary.isStalenessInSteps()) {
      String cause = summary.gossip().control().leftStalenessToLink() ? "; set by the link" : "";
      page.tile("", "staleness, mean", fixed(staleness.steps(), 1), "SGD steps" + cause);
    } else if (staleness != null && staleness.mean() != null) {
      String law = clause("; predicted %s", staleness.law(), 2);
      page.tile("", "staleness, mean", fixed(staleness.mean(), 2), "updates" + law);
    }
    GossipSummary gossip = summary.gossip();
    if (gossip != null) {
      page.tile("", "traffic", bytes(gossip.bytes()), count(gossip.mixed()) + " pushes mixed");
    }
  }

  private void scoreTiles(BaselineVerdict.Scores scores) {
    BaselineSummary bounds = summary.bounds();
    boolean areAccuracies = bounds != null && bounds.areAccuracies(summary.accuracy());
    Function<Double, String> format = areAccuracies ? NumberFormats::share : NumberFormats::precise;
    String note =
        (areAccuracies ? "test accuracy" : "test loss")
            + (bounds != null && bounds.shortenedTo() != null ? "; cut short" : "");
    if (bounds != null && bounds.centralised() != null) {
      page.tile("centralised", "centralised SGD", format.apply(bounds.centralised()), note);
    }
    page.tile(
        "gossip",
        "worst learner",
        scores.text(scores.worst()),
        "median " + scores.text(scores.median()));
    if (bounds != null && bounds.isolated() != null) {
      page.tile("isolated", "local-only, median", format.apply(bounds.isolated().median()), note);
    }
  }

  private void comparison() {
    if (plots.containsKey("comparison-updates")) {
      FactList endings = new FactList();
      Stream.concat(Stream.of(input.metrics()), input.others().stream())
          .forEach(run -> endings.put(run.name(), ending(run)));
      page.section("Comparison with other runs");
      wideFigure("comparison-updates");
      page.facts(endings);
    }
  }

  /** Summarizes a run's last evaluation. */
  private static String ending(MetricsSeries run) {
    MetricsRow last =
        run.rows().stream()
            .filter(row -> row.accuracy() != null || row.loss() != null)
            .reduce((first, next) -> next)
            .orElse(null);
    if (last == null) {
      return "no learner was evaluated";
    }
    Spread spread = last.accuracy() == null ? last.loss() : last.accuracy();
    return Stream.of(spread.min(), spread.median(), spread.max())
            .map(score -> last.accuracy() == null ? precise(score) : share(score))
            .collect(Collectors.joining(" · "))
        + clause("  min, median, max on the validation set at %s s", last.seconds(), 1)
        + clause("; worst learner at 80 %% after %s s", run.worstSecondsTo(0.8), 1);
  }

  private void staleness() {
    if (summary.staleness() == null) {
      return;
    }
    page.section("Measured and predicted staleness");
    page.paragraph(
        "The staleness of an origin at a holder is the number of the origin's updates that the"
            + " holder has not mixed yet. With n learners that update at rate r and push at rate λ,"
            + " its mean on the complete graph is r·H(n−1)/λ, so λ must grow as log n to hold it.");
    if (summary.isStalenessInSteps()) {
      page.paragraph(
          "An update grows where gossip would cost too much CPU time or bandwidth. The plots count"
              + " such updates, of %s SGD steps on average."
                  .formatted(fixed(summary.gossip().control().stepsPerUpdate(), 1)));
    }
    if (Boolean.TRUE.equals(summary.staleness().tooShort())) {
      page.paragraph(
          Role.WARNING,
          "Too short: fewer than 500 updates per learner were measured after the burn-in, so the mean is unreliable.");
    }
    halfFigures("staleness-seconds", "gossip-rate-seconds", "staleness-shares", "age-shares");
    FactList facts = new FactList();
    StalenessText.add(summary, facts);
    page.facts(facts);
    if (input.staleness() != null && !input.staleness().links().rows().isEmpty()) {
      page.section("Links");
      wideFigure("links");
      page.table("learners", LearnerTables.links(input.staleness().links(), summary.clientNames()));
    }
  }

  private void data() {
    if (!input.dataNotes().isEmpty()) {
      page.section("Data")
          .paragraph("Inferred schema and preprocessing:")
          .bullets(input.dataNotes());
    }
    SplitTable split = input.split();
    if (split != null) {
      page.section("Data partitioning").paragraph(split.caption() + ".");
      if (split.learners() > SPLIT_ROWS_MAX || split.classes().size() > SPLIT_CLASSES_MAX) {
        wideFigure("split");
      } else {
        page.table("split", LearnerTables.split(split, summary.clientNames()));
      }
    }
  }

  private void learners() {
    List<String> clients = summary.clientNames();
    if (!input.learners().isEmpty()) {
      page.section("Learners").table("learners", LearnerTables.learners(input.learners(), clients));
    }
    FactList events = new FactList();
    MembershipText.add(summary, events);
    if (!events.lines().isEmpty()) {
      page.section("Membership changes").facts(events);
    }
    if (summary.returns() != null && !summary.returns().learners().isEmpty()) {
      page.table("learners", LearnerTables.returns(summary.returns().learners(), clients));
    }
  }

  private void summary() {
    FactList facts = new FactList();
    QualityText.add(summary, Optional.empty(), facts);
    SummaryText.addStatistics(summary, facts);
    page.section("Summary");
    page.paragraph(
        "summary.json has the unrounded results; metrics.csv has the data of the curves.");
    page.facts(facts);
  }

  private void origin() {
    page.section("Reproducing this result");
    if (input.command() != null) {
      page.paragraph("The command that repeats this run:").code(input.command());
    }
    page.group(
        "pair",
        () -> {
          page.group("", () -> page.heading("Configuration").code(input.config()));
          page.group("", () -> page.heading("Versions and seed").code(input.versions()));
        });
  }

  private void wideFigure(String name) {
    Optional.ofNullable(plots.get(name)).ifPresent(plot -> page.figure(plot, 960, 480));
  }

  private void halfFigures(String... names) {
    page.pairs(Stream.of(names).map(plots::get).filter(Objects::nonNull).toList(), 380);
  }
}

package dev.starling.ops.report;

import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.results.ReportInput;
import dev.starling.ops.text.ClientTable;
import dev.starling.ops.text.SummaryLines.Line;
import dev.starling.ops.text.SummaryText;
import dev.starling.rundir.SplitTable;
import dev.starling.rundir.StalenessDetail;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.Problem;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import dev.starling.summary.Spread;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The HTML report of a run. The file is self-contained, with inline styles and plots and no scripts
 * or external links, so it looks the same on screen, in print and offline. All text is escaped. Not
 * thread-safe.
 */
public final class HtmlReport {
  private static final int SPLIT_ROWS_MAX = 64;
  private static final int SPLIT_CLASSES_MAX = 20;

  /** Plot size: full or half page width. */
  private enum Size {
    WIDE(960, 480),
    HALF(560, 380);

    private final int width;
    private final int height;

    Size(int width, int height) {
      this.width = width;
      this.height = height;
    }
  }

  private final ReportInput input;
  private final Map<String, Plot> plots;
  private final Markup page = new Markup();
  private final Optional<ModelSections> model;

  private HtmlReport(ReportInput input, List<Plot> plots, Optional<ModelSections> model) {
    this.input = input;
    this.model = model;
    this.plots = plots.stream().collect(Collectors.toMap(Plot::name, Function.identity()));
  }

  /**
   * Renders the report.
   *
   * @param plots the result of {@link Plots#all}; missing plots are omitted
   */
  public static String render(ReportInput input, List<Plot> plots) {
    return render(input, plots, Optional.ofNullable(input.model()).map(ModelSections::new));
  }

  /** Renders the report with the sections that have been built from {@code input.model()}. */
  static String render(ReportInput input, List<Plot> plots, Optional<ModelSections> model) {
    return new HtmlReport(input, plots, model).render();
  }

  private String render() {
    RunSummary summary = input.summary();
    PageHead.open(page, title(summary));
    header(summary);
    model.ifPresent(sections -> sections.write(page));
    clients(summary);
    gossip(summary);
    comparison();
    staleness(summary);
    data();
    split();
    learners();
    membershipEvents(summary);
    summaryTable(summary);
    origin();
    return page.close("main").close("body").close("html").line().toString();
  }

  private static String title(RunSummary summary) {
    String state =
        summary.learnersDiverged() > 0
            ? " (diverged)"
            : summary.run().isInterrupted() ? " (interrupted)" : "";
    return "Starling run " + summary.run().id() + state;
  }

  /** Leads with the model, unless the run has failed or has no model. */
  private void header(RunSummary summary) {
    Verdict verdict = Verdict.of(summary);
    boolean hasFailed = summary.problems() != null || summary.learnersDiverged() > 0;
    page.open("header", "class", verdict.outcome() == Verdict.Outcome.FAILED ? "failed" : "");
    page.element("p", title(summary), "class", "kicker");
    page.element(
        "h1",
        model.filter(any -> !hasFailed).map(ModelSections::headline).orElse(verdict.headline()));
    problems(summary);
    if (model.isPresent()) {
      if (!hasFailed && verdict.outcome() == Verdict.Outcome.FAILED) {
        page.element("p", verdict.headline() + ".", "class", "problem");
      }
      page.element(
          "p",
          (hasFailed ? model.get().headline() + ". " : "") + model.get().lead(),
          "class",
          "lead");
    }
    page.element("p", facts(summary), "class", "facts");
    page.close("header").line();
  }

  private void tiles(RunSummary summary) {
    page.open("div", "class", "tiles");
    scoreTiles(summary);
    if (summary.isStalenessInSteps()) {
      tile(
          "staleness, mean",
          NumberFormats.fixed(summary.staleness().steps(), 1),
          summary.gossip().control().leftStalenessToLink()
              ? "SGD steps; set by the link"
              : "SGD steps",
          "");
    } else if (summary.staleness() != null && summary.staleness().mean() != null) {
      Double law = summary.staleness().law();
      tile(
          "staleness, mean",
          NumberFormats.fixed(summary.staleness().mean(), 2),
          law == null ? "updates" : "updates; predicted " + NumberFormats.fixed(law, 2),
          "");
    }
    if (summary.gossip() != null) {
      tile(
          "traffic",
          NumberFormats.bytes(summary.gossip().bytes()),
          NumberFormats.count(summary.gossip().mixed()) + " pushes mixed",
          "");
    }
    page.close("div").line();
  }

  private void problems(RunSummary summary) {
    if (summary.problems() != null) {
      for (Problem problem : summary.problems()) {
        page.open("p", "class", "problem").element("strong", sentence(problem.what())).text(". ");
        page.text("Likely, " + problem.cause() + ". Try " + problem.remedy() + ".");
        page.close("p").line();
      }
    }
  }

  private static String sentence(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  private void scoreTiles(RunSummary summary) {
    boolean accuracy = summary.accuracy() != null;
    Function<Double, String> words = accuracy ? NumberFormats::share : NumberFormats::precise;
    BaselineSummary bounds = summary.bounds();
    boolean shares = bounds != null && bounds.areAccuracies(summary.accuracy());
    Function<Double, String> boundWords = shares ? NumberFormats::share : NumberFormats::precise;
    String score =
        (shares ? "test accuracy" : "test loss")
            + (bounds != null && bounds.shortenedTo() != null ? "; cut short" : "");
    if (bounds != null && bounds.centralised() != null) {
      tile("centralised SGD", boundWords.apply(bounds.centralised()), score, "centralised");
    }
    if (accuracy || summary.loss() != null) {
      double worst = accuracy ? summary.accuracy().min() : summary.loss().max();
      double median = accuracy ? summary.accuracy().median() : summary.loss().median();
      tile("worst learner", words.apply(worst), "median " + words.apply(median), "gossip");
    }
    if (bounds != null && bounds.isolated() != null) {
      tile("local-only, median", boundWords.apply(bounds.isolated().median()), score, "isolated");
    }
    if (summary.r2() != null) {
      tile(
          "R², worst learner",
          NumberFormats.fixed(summary.r2().min(), 3),
          "predicting the mean scores 0",
          "gossip");
    }
  }

  private void tile(String name, String value, String note, String style) {
    page.open("div", "class", ("tile " + style).strip());
    page.element("div", name, "class", "name");
    page.element("div", value, "class", "value");
    page.element("div", note, "class", "note");
    page.close("div");
  }

  private static String facts(RunSummary summary) {
    RunIdentity run = summary.run();
    long mean =
        summary.updates() == null
            ? run.updatesPerLearner()
            : summary.updates().total() / run.learners();
    return Stream.of(
            NumberFormats.count(run.learners()) + (run.learners() == 1 ? " learner" : " learners"),
            run.dataName(),
            run.split(),
            run.model(),
            NumberFormats.count(mean) + " updates per learner",
            NumberFormats.fixed(run.seconds(), 1)
                + " s"
                + ("virtual".equals(run.host()) ? " of virtual time" : ""),
            "seed " + run.seed())
        .filter(Objects::nonNull)
        .collect(Collectors.joining(" · "));
  }

  private void clients(RunSummary summary) {
    if (summary.sites() != null) {
      ClientTable table = new ClientTable(summary.sites(), summary.bounds());
      section("Clients");
      paragraph(
          sentence(table.caption()) + ". With few test samples, a small gain or loss is noise.");
      LearnerTables.clients(page, table);
      page.close("section").line();
    }
  }

  private void gossip(RunSummary summary) {
    Verdict verdict = Verdict.of(summary);
    section(summary.run().learners() == 1 ? "Training" : "Gossip");
    page.open("p").element("strong", verdict.headline() + ".").text(" " + verdict.detail());
    page.close("p").line();
    tiles(summary);
    figure("accuracy-seconds", Size.WIDE);
    page.open("div", "class", "pair");
    figure("accuracy-updates", Size.HALF);
    figure("accuracy-bytes", Size.HALF);
    figure("loss-seconds", Size.HALF);
    figure("consensus-seconds", Size.HALF);
    page.close("div").close("section").line();
  }

  private void comparison() {
    if (plots.containsKey("comparison-updates")) {
      section("Comparison with other runs");
      figure("comparison-updates", Size.WIDE);
      table(
          Stream.concat(Stream.of(input.metrics()), input.others().stream())
              .map(HtmlReport::ending)
              .toList());
      page.close("section").line();
    }
  }

  /** Summarizes a run's last evaluation. */
  private static Line ending(MetricsSeries run) {
    MetricsRow last =
        run.rows().stream()
            .filter(row -> row.accuracy() != null || row.loss() != null)
            .reduce((first, next) -> next)
            .orElse(null);
    if (last == null) {
      return new Line(run.name(), "no learner was evaluated", false);
    }
    Double seconds = run.worstSecondsTo(0.8);
    Spread spread = last.accuracy() == null ? last.loss() : last.accuracy();
    Function<Double, String> words =
        last.accuracy() == null ? NumberFormats::precise : NumberFormats::share;
    return new Line(
        run.name(),
        "%s · %s · %s  min, median, max on the validation set at %s s%s"
            .formatted(
                words.apply(spread.min()),
                words.apply(spread.median()),
                words.apply(spread.max()),
                NumberFormats.fixed(last.seconds(), 1),
                seconds == null
                    ? ""
                    : "; worst learner at 80 % after " + NumberFormats.fixed(seconds, 1) + " s"),
        false);
  }

  private void staleness(RunSummary summary) {
    if (summary.staleness() == null) {
      return;
    }
    section("Measured and predicted staleness");
    paragraph(
        "The staleness of an origin at a holder is the number of the origin's updates that the"
            + " holder has not mixed yet. With n learners that update at rate r and push at rate λ,"
            + " its mean on the complete graph is r·H(n−1)/λ, so λ must grow as log n to hold it.");
    if (summary.isStalenessInSteps()) {
      paragraph(
          "An update grows where gossip would cost too much CPU time or bandwidth. The plots count"
              + " such updates, of %s SGD steps on average."
                  .formatted(NumberFormats.fixed(summary.gossip().control().stepsPerUpdate(), 1)));
    }
    if (Boolean.TRUE.equals(summary.staleness().tooShort())) {
      page.element(
          "p",
          "Too short: fewer than 500 updates per learner were measured after the burn-in, so the mean is unreliable.",
          "class",
          "warning");
    }
    page.open("div", "class", "pair");
    figure("staleness-seconds", Size.HALF);
    figure("gossip-rate-seconds", Size.HALF);
    figure("staleness-shares", Size.HALF);
    figure("age-shares", Size.HALF);
    page.close("div").line();
    table(SummaryText.staleness(summary));
    page.close("section").line();
    links();
  }

  private void links() {
    StalenessDetail detail = input.staleness();
    if (detail != null && !detail.links().rows().isEmpty()) {
      section("Links");
      figure("links", Size.WIDE);
      LearnerTables.links(page, detail.links(), input.summary().clientNames());
      page.close("section").line();
    }
  }

  private void data() {
    if (!input.dataNotes().isEmpty()) {
      section("Data");
      paragraph("Inferred schema and preprocessing:");
      page.open("ul").line();
      input.dataNotes().forEach(note -> page.element("li", note).line());
      page.close("ul").close("section").line();
    }
  }

  private void split() {
    SplitTable split = input.split();
    if (split == null) {
      return;
    }
    section("Data partitioning");
    paragraph(split.caption() + ".");
    if (split.learners() > SPLIT_ROWS_MAX || split.classes().size() > SPLIT_CLASSES_MAX) {
      figure("split", Size.WIDE);
    } else {
      LearnerTables.split(page, split, input.summary().clientNames());
    }
    page.close("section").line();
  }

  private void learners() {
    if (!input.learners().isEmpty()) {
      section("Learners");
      LearnerTables.learners(page, input.learners(), input.summary().clientNames());
      page.close("section").line();
    }
  }

  private void membershipEvents(RunSummary summary) {
    List<Line> lines = SummaryText.membershipEvents(summary);
    if (!lines.isEmpty()) {
      section("Membership changes");
      table(lines);
      if (summary.returns() != null && !summary.returns().learners().isEmpty()) {
        LearnerTables.returns(page, summary.returns().learners(), summary.clientNames());
      }
      page.close("section").line();
    }
  }

  private void summaryTable(RunSummary summary) {
    section("Summary");
    paragraph("summary.json has the unrounded results; metrics.csv has the data of the curves.");
    table(
        Stream.of(SummaryText.quality(summary), SummaryText.lifecycle(summary))
            .flatMap(List::stream)
            .toList());
    page.close("section").line();
  }

  private void origin() {
    section("Reproducing this result");
    if (input.command() != null) {
      paragraph("The command that repeats this run:");
      page.element("pre", input.command());
    }
    page.open("div", "class", "pair");
    page.open("div").element("h3", "Configuration").element("pre", input.config()).close("div");
    page.open("div").element("h3", "Versions and seed").element("pre", input.versions());
    page.close("div").close("div").close("section").line();
  }

  private void table(List<Line> lines) {
    page.open("table", "class", "keys").open("tbody").line();
    lines.forEach(line -> page.row(line.name(), line.text()));
    page.closeTable();
  }

  private void figure(String name, Size size) {
    Plot plot = plots.get(name);
    if (plot != null) {
      page.figure(plot, size.width, size.height);
    }
  }

  private void section(String title) {
    page.open("section").element("h2", title).line();
  }

  private void paragraph(String text) {
    page.element("p", text).line();
  }
}

package dev.starling.ops.report;

import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.text.KeyedFigures;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * HTML page that compares finished runs: overlaid curves against updates, seconds and bytes, and a
 * table of all summary metrics. The file is self-contained, with inline styles and plots and no
 * scripts or external links. All text is escaped. Stateless.
 */
public final class ComparisonPage {
  private static final int WIDE_WIDTH = 960;
  private static final int WIDE_HEIGHT = 520;
  private static final int HALF_WIDTH = 560;
  private static final int HALF_HEIGHT = 420;

  private ComparisonPage() {}

  /**
   * Renders the page.
   *
   * @param summaries the runs' summaries
   * @param series the runs' named metrics series, in the same order
   * @param first the x axis of the large plot
   * @param command the command that regenerates the page; null if there is none
   */
  public static String render(
      List<RunSummary> summaries, List<MetricsSeries> series, XAxis first, String command) {
    Markup page = new Markup();
    PageHead.open(page, "Starling: " + series.size() + " runs compared");
    page.open("header").element("p", "Starling", "class", "kicker");
    page.element("h1", series.size() + " runs side by side");
    page.element(
        "p",
        String.join(" · ", series.stream().map(MetricsSeries::name).toList()),
        "class",
        "facts");
    page.close("header").line();
    page.open("section").element("h2", "Learning").line();
    boolean accuracy = summaries.get(0).accuracy() != null;
    Plots.comparison(series, accuracy, first)
        .ifPresent(plot -> page.figure(plot, WIDE_WIDTH, WIDE_HEIGHT));
    page.open("div", "class", "pair");
    Arrays.stream(XAxis.values())
        .filter(axis -> axis != first)
        .forEach(
            axis ->
                Plots.comparison(series, accuracy, axis)
                    .ifPresent(plot -> page.figure(plot, HALF_WIDTH, HALF_HEIGHT)));
    page.close("div").close("section").line();
    page.open("section").element("h2", "Metrics").line();
    table(page, summaries, series);
    page.close("section").line();
    if (command != null) {
      page.open("section").element("h2", "Reproducing this result").element("pre", command);
      page.close("section").line();
    }
    return page.close("main").close("body").close("html").line().toString();
  }

  /** Adds a row for each metric that any run has, with a dash for runs that lack it. */
  private static void table(Markup page, List<RunSummary> summaries, List<MetricsSeries> series) {
    page.open("div", "class", "wide").open("table").open("thead").open("tr").element("th", "");
    series.forEach(run -> page.element("th", run.name()));
    page.close("tr").close("thead").open("tbody").line();
    figures(summaries)
        .forEach(
            (key, values) -> {
              page.open("tr").element("th", key, "class", "key");
              values.forEach(value -> page.element("td", value));
              page.close("tr").line();
            });
    page.close("tbody").close("table").close("div").line();
  }

  private static Map<String, List<String>> figures(List<RunSummary> summaries) {
    Map<String, List<String>> figures = new LinkedHashMap<>();
    for (int run = 0; run < summaries.size(); run++) {
      int column = run;
      KeyedFigures.of(summaries.get(run))
          .forEach(
              (key, value) ->
                  figures.computeIfAbsent(key, any -> dashes(summaries.size())).set(column, value));
    }
    return figures;
  }

  private static List<String> dashes(int runs) {
    return new ArrayList<>(Collections.nCopies(runs, NumberFormats.ABSENT));
  }
}

package dev.starling.ops.report;

import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.precise;

import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.report.HtmlPage.Role;
import dev.starling.ops.text.FactTable;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SummaryJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * HTML page that compares finished runs: overlaid curves against updates, seconds and bytes, and a
 * table of all summary metrics. Stateless.
 */
public final class ComparisonPage {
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
    String title = "Starling: " + series.size() + " runs compared";
    HtmlPage page = new HtmlPage(title, series.size() + " runs side by side", false);
    List<String> names = series.stream().map(MetricsSeries::name).toList();
    page.paragraph(Role.FACTS, String.join(" · ", names)).section("Learning");
    boolean accuracy = summaries.get(0).accuracy() != null;
    Plots.comparison(series, accuracy, first).ifPresent(plot -> page.figure(plot, 960, 520));
    Stream<XAxis> others = Stream.of(XAxis.values()).filter(axis -> axis != first);
    page.pairs(
        others.flatMap(axis -> Plots.comparison(series, accuracy, axis).stream()).toList(), 420);
    page.section("Metrics").table("figures", table(summaries, names));
    if (command != null) {
      page.section("Reproducing this result").code(command);
    }
    return page.finish();
  }

  /** Returns a row for each metric that any run has, with a dash for runs that lack it. */
  private static FactTable<String> table(List<RunSummary> summaries, List<String> names) {
    List<Map<String, String>> runs = new ArrayList<>();
    for (RunSummary summary : summaries) {
      runs.add(flatten("", SummaryJson.tree(summary), new LinkedHashMap<>()));
    }
    List<String> keys = runs.stream().flatMap(run -> run.keySet().stream()).distinct().toList();
    FactTable<String> table = new FactTable<>(keys).words("", key -> key);
    for (int run = 0; run < runs.size(); run++) {
      table.figures(names.get(run), runs.get(run)::get);
    }
    return table;
  }

  /**
   * Adds the rounded values to {@code figures} by dotted key, such as {@code accuracy.min}, in file
   * order; omits arrays and nulls.
   */
  private static Map<String, String> flatten(
      String key, JsonNode value, Map<String, String> figures) {
    if (value.isObject()) {
      String path = key.isEmpty() ? "" : key + ".";
      value.properties().forEach(each -> flatten(path + each.getKey(), each.getValue(), figures));
    } else if (value.isIntegralNumber()) {
      figures.put(key, count(value.longValue()));
    } else if (!value.isArray() && !value.isNull()) {
      figures.put(key, value.isNumber() ? precise(value.doubleValue()) : value.asString(""));
    }
    return figures;
  }
}

package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Markup;
import dev.starling.ops.report.PageHead;
import dev.starling.ops.report.Plot;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.sweep.SweepTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The HTML report of an experiment. The file is self-contained, with inline styles and plots and no
 * scripts or external links. All text is escaped. Stateless.
 */
final class SweepPage {
  private SweepPage() {}

  /** The plots of the learning curves, and whether some seeds have no curve. */
  record Curves(List<Plot> plots, boolean lackSeeds) {}

  static String of(
      Experiment experiment,
      SweepTable table,
      List<Plot> pictures,
      Curves curves,
      List<String> warnings,
      String command) {
    Markup page = new Markup();
    PageHead.open(page, "Starling experiment " + experiment.name());
    page.open("header").element("p", "Starling experiment", "class", "kicker");
    page.element("h1", experiment.name());
    page.element("p", "Claim under test: " + experiment.claim(), "class", "lead");
    page.element("p", "The claim would be refuted by: " + experiment.refutedBy());
    if (table.hasPredictions()) {
      page.element("p", verdicts(table), "class", "facts");
    }
    page.close("header").line();
    page.open("section");
    if (!experiment.remark().isEmpty()) {
      page.element("p", experiment.remark());
    }
    warnings.forEach(each -> page.element("p", "Warning: " + each, "class", "bad"));
    pictures.forEach(page::figure);
    page.close("section").open("section").element("h2", "Results");
    page.element("p", "Confidence intervals are over seeds (Student's t).");
    if (table.hasPredictions()) {
      page.element(
          "p",
          "MET: within 3 % or four standard errors of an"
              + " exact value or of a bound, from at least 20 seeds and a standard error of at most 1"
              + " %; TOO COARSE: fewer seeds or a larger error, so the result is inconclusive. ESTIMATE: the prediction is approximate, so the deviation is reported but not tested.");
    }
    table.notes().forEach(each -> page.element("p", each));
    table(page, table);
    if (!curves.plots().isEmpty()) {
      page.close("section").open("section").element("h2", "Learning curves");
      page.element(
          "p",
          "A curve covers the range that all of its seeds cover. curves.csv has all curves of"
              + " accuracy and loss, and curve-rows.csv those of each seed."
              + (curves.lackSeeds()
                  ? " Some seeds have no curve; the column runs counts the others."
                  : ""));
      curves.plots().forEach(page::figure);
    }
    if (!experiment.refused().isEmpty()) {
      page.close("section").open("section").element("h2", "Skipped configurations");
      experiment.refused().forEach(each -> page.element("p", each));
    }
    page.close("section").open("section").element("h2", "Reproducing this result");
    page.element(
        "p",
        "This command repeats the experiment; rows.csv has one row per configuration and seed:");
    page.element("pre", command);
    page.element("p", "The experiment; seeds count up from 'seed' and are the same in all arms:");
    page.element("pre", experiment.text()).close("section");
    return page.close("main").close("body").close("html").line().toString();
  }

  private static String verdicts(SweepTable table) {
    List<List<String>> rows = table.cells().subList(1, table.cells().size());
    return rows.stream()
        .collect(
            Collectors.groupingBy(
                row -> row.get(row.size() - 1), LinkedHashMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .map(each -> each.getKey() + " " + each.getValue())
        .collect(Collectors.joining(" · "));
  }

  private static void table(Markup page, SweepTable table) {
    List<List<String>> cells = table.cells();
    page.open("div", "class", "wide");
    page.openTable("sweep", cells.get(0).toArray(String[]::new));
    for (int row = 1; row < cells.size(); row++) {
      page.open("tr");
      for (int column = 0; column < cells.get(row).size(); column++) {
        boolean bad = column == cells.get(row).size() - 1 && table.isUnconfirmed(row - 1);
        page.element(
            "td", cells.get(row).get(column), bad ? new String[] {"class", "bad"} : new String[0]);
      }
      page.close("tr").line();
    }
    page.closeTable().close("div").line();
  }
}

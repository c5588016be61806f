package dev.starling.ops.report.experiment;

import dev.starling.ops.report.HtmlPage;
import dev.starling.ops.report.HtmlPage.Role;
import dev.starling.ops.report.Plot;
import dev.starling.ops.text.FactTable;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.sweep.SweepTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The HTML report of an experiment. Stateless. */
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
    HtmlPage page =
        new HtmlPage("Starling experiment " + experiment.name(), experiment.name(), false);
    page.paragraph(Role.LEAD, "Claim under test: " + experiment.claim());
    page.paragraph("The claim would be refuted by: " + experiment.refutedBy());
    if (table.hasPredictions()) {
      page.paragraph(Role.FACTS, verdicts(table));
    }
    page.section("");
    if (!experiment.remark().isEmpty()) {
      page.paragraph(experiment.remark());
    }
    warnings.forEach(each -> page.paragraph(Role.BAD, "Warning: " + each));
    pictures.forEach(page::figure);
    page.section("Results").paragraph("Confidence intervals are over seeds (Student's t).");
    if (table.hasPredictions()) {
      page.paragraph(
          "MET: within 3 % or four standard errors of an"
              + " exact value or of a bound, from at least 20 seeds and a standard error of at most 1"
              + " %. ESTIMATE: the prediction is approximate, so the deviation is reported but not tested.");
    }
    table.notes().forEach(page::paragraph);
    page.table("sweep", results(table));
    if (!curves.plots().isEmpty()) {
      page.section("Learning curves");
      page.paragraph(
          "A curve covers the range that all of its seeds cover. curves.csv has all curves of"
              + " accuracy and loss, and curve-rows.csv those of each seed."
              + (curves.lackSeeds()
                  ? " Some seeds have no curve; the column runs counts the others."
                  : ""));
      curves.plots().forEach(page::figure);
    }
    page.section("Skipped configurations", experiment.refused());
    return page.section("Reproducing this result")
        .paragraph(
            "This command repeats the experiment; rows.csv has one row per configuration and seed:")
        .code(command)
        .paragraph("The experiment; seeds count up from 'seed' and are the same in all arms:")
        .code(experiment.text())
        .finish();
  }

  private static String verdicts(SweepTable table) {
    List<List<String>> rows = table.cells().subList(1, table.cells().size());
    return rows.stream()
        .collect(
            Collectors.groupingBy(row -> row.getLast(), LinkedHashMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .map(each -> each.getKey() + " " + each.getValue())
        .collect(Collectors.joining(" · "));
  }

  private static FactTable<Integer> results(SweepTable table) {
    List<List<String>> cells = table.cells();
    FactTable<Integer> results =
        FactTable.ofIndices(cells.size() - 1).marking(table::isUnconfirmed);
    IntStream.range(0, cells.get(0).size())
        .forEach(k -> results.figures(cells.get(0).get(k), row -> cells.get(row + 1).get(k)));
    return results;
  }
}

package dev.starling.ops.report;

import dev.starling.data.text.TextCell;
import dev.starling.measure.LinkTable;
import dev.starling.ops.text.ClientTable;
import dev.starling.rundir.LearnerRow;
import dev.starling.rundir.SplitTable;
import dev.starling.summary.ClassScore;
import dev.starling.summary.LearnerNames;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.ReturnedLearner;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The report's tables with one row per learner, link or class. Stateless. */
final class LearnerTables {
  private static final int ROWS_MAX = 256;
  private static final int LINK_ROWS_MAX = 10;
  private static final int NAME_COLUMNS_MAX = 40;

  private LearnerTables() {}

  /** Adds the sample counts by learner and class, shaded by count. */
  static void split(Markup page, SplitTable split, List<String> clients) {
    page.open("table", "class", "split").open("thead").open("tr").element("th", "learner");
    List<String> classes = split.isByClass() ? split.classes() : List.of();
    classes.forEach(name -> name(page, name, "label"));
    page.element("th", "all", "class", "all").close("tr").close("thead").open("tbody").line();
    for (int learner = 0; learner < split.learners(); learner++) {
      page.open("tr").element("th", LearnerNames.of(learner, clients));
      for (int label = 0; label < classes.size(); label++) {
        heatCell(page, split.samples(learner, label), split.largest());
      }
      page.element("td", NumberFormats.count(split.total(learner)), "class", "all")
          .close("tr")
          .line();
    }
    page.closeTable();
  }

  /**
   * Adds a header cell for a name from the data; a truncated name gets a tooltip with the full
   * text.
   */
  static void name(Markup page, String name, String style) {
    String plain = TextCell.plain(name);
    String cut = TextCell.cut(name, NAME_COLUMNS_MAX);
    if (cut.equals(plain)) {
      page.element("th", plain, "class", style);
    } else {
      page.element("th", cut, "class", style, "title", plain);
    }
  }

  /** Adds a count, shaded by its share of {@code largest}. */
  static void heatCell(Markup page, long samples, long largest) {
    double share = largest == 0 ? 0 : (double) samples / largest;
    String color = Palette.hex(Palette.heat(share));
    page.element(
        "td",
        samples == 0 ? "·" : NumberFormats.count(samples),
        "style",
        "background:" + color + (share > 0.5 ? ";color:#fff" : ""));
  }

  /** Adds the scores by learner, highlighting the worst. */
  static void learners(Markup page, List<LearnerRow> rows, List<String> clients) {
    if (rows.size() > ROWS_MAX) {
      page.element(
          "p",
          "The first %d of %s learners.".formatted(ROWS_MAX, NumberFormats.count(rows.size())));
    }
    int worst = worst(rows);
    page.openTable(
        "learners",
        "learner",
        "samples",
        "updates",
        "validation accuracy",
        "test accuracy",
        "test loss",
        "staleness as holder",
        "state");
    rows.stream()
        .limit(ROWS_MAX)
        .forEach(row -> learner(page, row, clients, row.learner() == worst));
    page.closeTable();
  }

  private static void learner(Markup page, LearnerRow row, List<String> clients, boolean isWorst) {
    page.open("tr", "class", isWorst ? "worst" : "plain");
    page.element("th", LearnerNames.of(row.learner(), clients) + (isWorst ? " (worst)" : ""));
    Stream.of(
            row.samples() == null ? NumberFormats.ABSENT : NumberFormats.count(row.samples()),
            NumberFormats.count(row.updates()),
            NumberFormats.share(row.validationAccuracy()),
            NumberFormats.share(row.testAccuracy()),
            NumberFormats.precise(row.testLoss()),
            NumberFormats.fixed(row.stalenessAsHolder(), 3),
            row.state() == null ? NumberFormats.ABSENT : row.state())
        .forEach(cell -> page.element("td", cell));
    page.close("tr").line();
  }

  /** Adds the scores by client. */
  static void clients(Markup page, ClientTable table) {
    List<List<String>> rows = table.rows();
    if (rows.size() > ROWS_MAX) {
      page.element(
          "p",
          "The first %d of %s clients; summary.json has all."
              .formatted(ROWS_MAX, NumberFormats.count(rows.size())));
    }
    page.openTable("classes", table.header().toArray(String[]::new));
    for (List<String> row : rows.subList(0, Math.min(ROWS_MAX, rows.size()))) {
      page.open("tr");
      name(page, row.get(0), "name");
      row.stream().skip(1).forEach(cell -> page.element("td", cell));
      page.close("tr").line();
    }
    page.closeTable();
  }

  /** Adds the links with the highest staleness. */
  static void links(Markup page, LinkTable links, List<String> clients) {
    List<LinkTable.Link> stalest = links.stalest(LINK_ROWS_MAX);
    page.element(
        "p",
        "The %d stalest of %s links%s; links.csv holds %s."
            .formatted(
                stalest.size(),
                NumberFormats.count(links.links()),
                links.isOfAllOrigins() ? "" : " from tracked origins",
                links.rows().size() == links.links()
                    ? "all of them"
                    : "the " + NumberFormats.count(links.rows().size()) + " stalest"));
    page.openTable(
        "learners",
        "origin → holder",
        "mean staleness (updates)",
        "pushes sent",
        "pushes mixed",
        "last heard (s of run time)");
    for (LinkTable.Link link : stalest) {
      page.row(
          LearnerNames.of(link.source(), clients) + " → " + LearnerNames.of(link.target(), clients),
          NumberFormats.fixed(link.staleness(), 2),
          NumberFormats.count(link.sent()),
          NumberFormats.count(link.mixed()),
          Double.isNaN(link.lastHeardSeconds())
              ? "never directly"
              : NumberFormats.fixed(link.lastHeardSeconds(), 2));
    }
    page.closeTable();
  }

  /** Adds recall and precision by class; if there are too many, only for those of lowest recall. */
  static void classes(Markup page, List<ClassScore> classes) {
    List<ClassScore> shown = classes;
    if (classes.size() > ROWS_MAX) {
      shown =
          classes.stream()
              .filter(row -> row.recall() != null)
              .sorted(Comparator.comparing(ClassScore::recall))
              .limit(ROWS_MAX)
              .toList();
      page.element(
          "p",
          "Showing the %d with the lowest recall of %s classes."
              .formatted(shown.size(), NumberFormats.count(classes.size())));
    }
    page.openTable("classes", "class", "test samples", "recall", "precision");
    for (ClassScore row : shown) {
      page.open("tr");
      name(page, row.name(), "name");
      page.element("td", NumberFormats.count(row.samples()));
      page.element("td", NumberFormats.share(row.recall()));
      page.element("td", NumberFormats.share(row.precision())).close("tr").line();
    }
    page.closeTable();
  }

  /** Adds the recoveries of learners that were lost or migrated. */
  static void returns(Markup page, List<ReturnedLearner> all, List<String> clients) {
    page.element(
            "p",
            "A version is written incarnation.updates. 'Accuracy before' is the last evaluation before the event, with its age in the next column. 'Accuracy after' is that of the restored model, before its first step or mixing."
                + (all.size() > ROWS_MAX ? " These are the first %d.".formatted(ROWS_MAX) : ""))
        .line();
    page.openTable(
        "learners",
        "learner",
        "cause",
        "from",
        "to",
        "version before",
        "version after",
        "model",
        "accuracy before",
        "age (s)",
        "accuracy after",
        "recovery time (s)");
    for (ReturnedLearner each : all.subList(0, Math.min(ROWS_MAX, all.size()))) {
      page.row(
          LearnerNames.of(each.learner(), clients),
          each.cause(),
          each.from(),
          each.to(),
          each.incarnationBefore() + "." + each.updatesBefore(),
          each.incarnationAfter() + "." + each.updatesAfter(),
          each.giver() == null ? each.origin() : "pushes, the last from learner " + each.giver(),
          NumberFormats.share(each.accuracyBefore()),
          NumberFormats.fixed(each.accuracyAgeSeconds(), 1),
          NumberFormats.share(each.accuracyAfter()),
          NumberFormats.fixed(each.secondsToLive(), 1));
    }
    page.closeTable();
  }

  /** Returns the id of the learner with the worst test score; -1 if no learner has one. */
  private static int worst(List<LearnerRow> rows) {
    return rows.stream()
        .filter(row -> row.testAccuracy() != null)
        .min(Comparator.comparing(LearnerRow::testAccuracy))
        .or(
            () ->
                rows.stream()
                    .filter(row -> row.testLoss() != null)
                    .max(Comparator.comparing(LearnerRow::testLoss)))
        .map(LearnerRow::learner)
        .orElse(-1);
  }
}

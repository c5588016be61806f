package dev.starling.ops.report;

import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.precise;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.measure.LinkTable;
import dev.starling.ops.text.FactTable;
import dev.starling.rundir.LearnerRow;
import dev.starling.rundir.SplitTable;
import dev.starling.summary.LearnerNames;
import dev.starling.summary.ReturnedLearner;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The report's tables with one row per learner or link. Stateless. */
final class LearnerTables {
  static final int ROWS_MAX = 256;
  private static final int LINK_ROWS_MAX = 10;

  private LearnerTables() {}

  /** Returns the sample counts by learner and class, shaded by count. */
  static FactTable<Integer> split(SplitTable split, List<String> clients) {
    FactTable<Integer> table = FactTable.ofIndices(split.learners());
    table.words("learner", learner -> LearnerNames.of(learner, clients));
    List<String> classes = split.isByClass() ? split.classes() : List.of();
    IntStream.range(0, classes.size())
        .forEach(k ->
            table.shaded(classes.get(k), row -> split.samples(row, k), row -> split.largest()));
    return table.counts("all", split::total);
  }

  /** Returns the scores by learner, highlighting the worst. */
  static FactTable<LearnerRow> learners(List<LearnerRow> rows, List<String> clients) {
    int worst = worst(rows);
    return FactTable.ofFirst(ROWS_MAX, rows, "learners")
        .marking(row -> row.learner() == worst)
        .words(
            "learner",
            row ->
                LearnerNames.of(row.learner(), clients)
                    + (row.learner() == worst ? " (worst)" : ""))
        .figures("samples", row -> fixed(row.samples(), 0))
        .counts("updates", LearnerRow::updates)
        .figures("validation accuracy", row -> share(row.validationAccuracy()))
        .figures("test accuracy", row -> share(row.testAccuracy()))
        .figures("test loss", row -> precise(row.testLoss()))
        .figures("staleness as holder", row -> fixed(row.stalenessAsHolder(), 3))
        .words("state", LearnerRow::state);
  }

  /** Returns the links with the highest staleness. */
  static FactTable<LinkTable.Link> links(LinkTable links, List<String> clients) {
    List<LinkTable.Link> stalest = links.stalest(LINK_ROWS_MAX);
    String origins = links.isOfAllOrigins() ? "" : " from tracked origins";
    int stored = links.rows().size();
    String inFile = stored == links.links() ? "all of them" : "the " + count(stored) + " stalest";
    return new FactTable<>(stalest)
        .note(
            "the %s stalest of %s links%s; links.csv holds %s"
                .formatted(stalest.size(), count(links.links()), origins, inFile))
        .words(
            "origin → holder",
            link ->
                LearnerNames.of(link.source(), clients)
                    + " → "
                    + LearnerNames.of(link.target(), clients))
        .figures("mean staleness (updates)", link -> fixed(link.staleness(), 2))
        .counts("pushes sent", LinkTable.Link::sent)
        .counts("pushes mixed", LinkTable.Link::mixed)
        .figures("last heard (s of run time)", link -> lastHeard(link.lastHeardSeconds()));
  }

  private static String lastHeard(double seconds) {
    return Double.isNaN(seconds) ? "never directly" : fixed(seconds, 2);
  }

  /** Returns the recoveries of learners that were lost or migrated. */
  static FactTable<ReturnedLearner> returns(List<ReturnedLearner> all, List<String> clients) {
    return FactTable.ofFirst(ROWS_MAX, all, "returns")
        .note(
            "a version is written incarnation.updates. 'Accuracy before' is the last evaluation before the event, with its age in the next column. 'Accuracy after' is that of the restored model, before its first step or mixing")
        .words("learner", each -> LearnerNames.of(each.learner(), clients))
        .words("cause", ReturnedLearner::cause)
        .words("from", ReturnedLearner::from)
        .words("to", ReturnedLearner::to)
        .figures("version before", each -> each.incarnationBefore() + "." + each.updatesBefore())
        .figures("version after", each -> each.incarnationAfter() + "." + each.updatesAfter())
        .words("model", LearnerTables::origin)
        .figures("accuracy before", each -> share(each.accuracyBefore()))
        .figures("age (s)", each -> fixed(each.accuracyAgeSeconds(), 1))
        .figures("accuracy after", each -> share(each.accuracyAfter()))
        .figures("recovery time (s)", each -> fixed(each.secondsToLive(), 1));
  }

  private static String origin(ReturnedLearner each) {
    return each.giver() == null ? each.origin() : "pushes, the last from learner " + each.giver();
  }

  /** Returns the id of the learner with the worst test score; -1 if no learner has one. */
  private static int worst(List<LearnerRow> rows) {
    return rows.stream()
        .filter(row -> row.testAccuracy() != null)
        .min(Comparator.comparing(LearnerRow::testAccuracy))
        .or(() ->
            rows.stream()
                .filter(row -> row.testLoss() != null)
                .max(Comparator.comparing(LearnerRow::testLoss)))
        .map(LearnerRow::learner)
        .orElse(-1);
  }
}

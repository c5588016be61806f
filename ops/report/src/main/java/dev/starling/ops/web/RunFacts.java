package dev.starling.ops.web;

import dev.starling.data.SourceSpec;
import dev.starling.learning.settings.Anneal;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.RunDescription;
import dev.starling.rundir.SplitTable;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunIdentity;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The static description of a run on the live page.
 *
 * @param name the run's name
 * @param learners the number of learners
 * @param about short labels, such as the data, model and algorithm
 * @param updates the update limit; 0 for none
 * @param areUpdatesShared whether the update limit applies to the mean over the learners
 * @param seconds the time limit; 0 for none
 * @param table the sample counts by learner and class; null if unknown
 */
public record RunFacts(
    String name,
    int learners,
    List<String> about,
    long updates,
    boolean areUpdatesShared,
    double seconds,
    SplitTable table) {
  /** The partition map is unreadable with more rows. */
  private static final int MAX_LEARNERS_SPLIT = 2_000;

  private static final double UNUSUAL_SHARE = 0.2;

  public RunFacts {
    about = List.copyOf(about);
  }

  /** Describes a run whose limits and partitions are unknown. */
  RunFacts(String name, int learners, List<String> about) {
    this(name, learners, about, 0, false, 0, null);
  }

  /** Describes a run that is about to start. */
  public static RunFacts of(RunDescription run, SplitTable table) {
    return new RunFacts(
        run.id(),
        run.learners(),
        List.of(
            SourceSpec.displayName(run.data().source().text()),
            run.model(),
            run.gossip().algorithm().name(),
            run.topology(),
            run.data().split()),
        run.plannedUpdates(Anneal.NONE),
        run.limits().areUpdatesShared(),
        run.limits().seconds(),
        table);
  }

  /** Describes a finished run. */
  public static RunFacts of(String name, RunIdentity run) {
    Stream<String> about =
        Stream.of(run.dataName(), run.model(), run.algorithm(), run.topology(), run.split());
    return new RunFacts(name, run.learners(), about.filter(Objects::nonNull).toList());
  }

  void writeTo(ObjectNode json) {
    json.put("name", name).put("learners", learners).put("hasSplit", table != null);
    ArrayNode words = json.putArray("about");
    about.forEach(words::add);
  }

  /**
   * Returns the completed fraction, from 0 to 1, of whichever limit is nearest; 0 while the end is
   * open.
   */
  double shareDone(MetricsRow row, Anneal anneal) {
    long planned = anneal.shorten(updates);
    double made = areUpdatesShared ? row.updatesMean() : (double) row.updatesMin();
    double byUpdates = planned > 0 ? made / planned : 0;
    double bySeconds = seconds > 0 ? row.seconds() / seconds : 0;
    return Math.min(1, Math.max(byUpdates, bySeconds));
  }

  /** Describes a learner's training data; empty if unknown. */
  String dataOf(int learner) {
    if (table == null || learner >= table.learners()) {
      return "";
    }
    int classes = table.classes().size();
    long had = IntStream.range(0, classes).filter(k -> table.samples(learner, k) > 0).count();
    String samples = "it has %s samples".formatted(NumberFormats.count(table.total(learner)));
    return classes < 2 ? samples : samples + " of %d of %d classes".formatted(had, classes);
  }

  /**
   * Returns whether a learner has quantity skew (fewer than half the mean number of samples) or
   * label skew: a total variation distance from the pooled class distribution above 0.2 plus an
   * allowance for sampling noise, which is larger for fewer samples.
   */
  boolean hasUnusualData(int learner) {
    double all = IntStream.range(0, table.learners()).mapToLong(table::total).sum();
    double own = table.total(learner);
    double difference = 0;
    for (int k = 0; k < table.classes().size(); k++) {
      int ofClass = k;
      double together =
          IntStream.range(0, table.learners()).mapToLong(i -> table.samples(i, ofClass)).sum();
      difference += Math.abs(table.samples(learner, k) / own - together / all) / 2;
    }
    // Approximate distance that even an IID partition of this size has by chance.
    double byChance = Math.sqrt(table.classes().size() / own) / 2;
    return own < all / table.learners() / 2 || difference > UNUSUAL_SHARE + byChance;
  }

  /** Returns the class names and each learner's sample count per class, as JSON. */
  String split() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode classes = json.putArray("classes");
    ArrayNode samples = json.putArray("samples");
    if (table != null) {
      table.classes().forEach(classes::add);
      if (!table.clients().isEmpty()) {
        table.clients().forEach(json.putArray("sites")::add);
      }
      for (int i = 0; i < Math.min(table.learners(), MAX_LEARNERS_SPLIT); i++) {
        ArrayNode row = samples.addArray();
        for (int k = 0; k < table.classes().size(); k++) {
          row.add(table.samples(i, k));
        }
      }
    }
    return json.toString();
  }
}

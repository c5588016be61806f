package dev.starling.sim.text;

import dev.starling.algorithm.Algorithms;
import dev.starling.algorithm.RoundKind;
import dev.starling.algorithm.clock.ClockAlgorithms;
import dev.starling.algorithm.clock.ClockKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The algorithms as a table of text. Stateless. */
public final class AlgorithmsText {
  private static final List<String> TITLES =
      List.of("--algorithm", "mixes", "models sent per update", "mean kept", "needs");

  private static final String HELD =
      """

      "Mean kept" says whether mixing leaves the mean of all models where it is. Each algorithm in rounds is
      held to numbers that follow from its formula, to the same models whatever frames are lost or late, and
      to the same models over two JVMs as in virtual time (RoundsTest, RoundsChaosTest, RoundsOnNodesTest).
      Those that mix after own updates have tests of their own for their numbers, and all go through
      losses, delays and a learner that leaves and comes back (ClockChaosTest).
      """;

  private static final String PARTS =
      """

      Where some learners may send wrong models on purpose, algorithm.mixing takes clipped, trimmed, median,
      krum or geometric-median, none of which keeps the mean, with these:
      %s
      There, same-spread helps learners that each begin with a model of their own (run.init = own).

      algorithm.compression packs models, as top-k, random-k, qsgd, rotated or half, with these:
      %s
      gossip takes rotated, half, or adaptive: as much as its link asks for, and then learners are slowed.
      """;

  private AlgorithmsText() {}

  /** One line for each, with what it does below; the numbers that it takes are named there. */
  public static String list() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(TITLES);
    rows.add(List.of("gossip", "at random times", "log n", "on average", "any graph"));
    rows.add(List.of("exchange", "at random times", "3 log n", "yes", "any graph"));
    for (ClockKind kind : ClockAlgorithms.all()) {
      rows.add(
          List.of(
              kind.name(),
              "after own updates",
              kind.sent(),
              kind.keeps().toString(),
              kind.needs().toString()));
    }
    for (RoundKind kind : Algorithms.all()) {
      rows.add(
          List.of(
              kind.name(),
              "in rounds",
              kind.sent(),
              kind.keeps().toString(),
              kind.needs().toString()));
    }
    List<String> meanings = new ArrayList<>();
    meanings.add("");
    meanings.add("a model is pushed to a random peer, which mixes it in");
    meanings.add("two random learners average their models");
    ClockAlgorithms.all().forEach(kind -> meanings.add(kind.meaning()));
    Algorithms.all().forEach(kind -> meanings.add(kind.meaning()));
    StringBuilder text = new StringBuilder();
    for (int row = 0; row < rows.size(); row++) {
      text.append(line(rows, row)).append('\n');
      if (row > 0) {
        text.append("    ").append(meanings.get(row)).append('\n');
      }
    }
    return text.append(HELD).append(PARTS.formatted(robust(), packed())).toString();
  }

  /** Those that {@code algorithm.mixing} goes with. */
  private static String robust() {
    return Stream.concat(
            ClockAlgorithms.all().stream().filter(ClockKind::takesRules).map(ClockKind::name),
            Algorithms.all().stream().filter(RoundKind::takesRules).map(RoundKind::name))
        .collect(Collectors.joining(", "));
  }

  /** Those that {@code algorithm.compression} goes with. */
  private static String packed() {
    return Stream.concat(
            ClockAlgorithms.all().stream().filter(ClockKind::canPack).map(ClockKind::name),
            Algorithms.all().stream().filter(RoundKind::canPack).map(RoundKind::name))
        .collect(Collectors.joining(", "));
  }

  private static String line(List<List<String>> rows, int row) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < TITLES.size(); column++) {
      int at = column;
      int width = rows.stream().mapToInt(each -> each.get(at).length()).max().orElse(0);
      line.append(String.format(Locale.ROOT, "%-" + (width + 2) + "s", rows.get(row).get(column)));
    }
    return line.toString().stripTrailing();
  }
}

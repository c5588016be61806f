package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.TestScore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The defaults bring a linear model close to the model that has generated the rows. */
@Tag("compute")
class LinearConvergenceTest {
  private static final long SEED = 5;
  private static final int COPIES = 80;
  private static final int CATEGORIES = 10;
  private static final List<String> SITES = List.of("a", "b", "c");
  private static final int ROWS = 600;

  private final Random random = new Random(SEED);

  @TempDir private Path folder;

  @BeforeEach
  void printSeed() {
    System.out.println("seed " + SEED);
  }

  /** Returns a row of nearly equal numbers, a category and the target. */
  private String row(double number, int category, Object target) {
    return IntStream.range(0, COPIES)
            .mapToObj(i -> (float) (number + 0.05 * random.nextGaussian()) + ",")
            .collect(Collectors.joining())
        + "c"
        + category
        + ","
        + target;
  }

  private static void write(Path file, List<String> rows) throws IOException {
    String header =
        IntStream.range(0, COPIES).mapToObj(i -> "x" + i + ",").collect(Collectors.joining());
    Files.writeString(file, header + "kind,ill\n" + String.join("\n", rows));
  }

  /** Trains on links with a round trip of 40 ms, and returns the score on the test rows. */
  private TestScore train(String model, IntFunction<List<String>> ofSite, List<String> test)
      throws IOException {
    try (VirtualFederation federation = new VirtualFederation(folder, SEED)) {
      federation.latencyNs = 20_000_000;
      for (String site : SITES) {
        Path tables = Files.createDirectory(folder.resolve(site));
        write(tables.resolve("train.csv"), ofSite.apply(SITES.indexOf(site)));
        write(tables.resolve("test.csv"), test);
        federation.add(site, "", tables).start();
      }
      ScriptedSubmitter submitter = federation.submitter;
      submitter.declaresSchema = false;
      submitter.settings.keySet().retainAll(List.of("data.target"));
      submitter.settings.put("run.model", model);

      assertThat(submitter.submit()).isTrue();
      assertThat(federation.clock.runUntil(() -> submitter.outcomes.containsKey("a"), 60)).isTrue();
      return submitter.outcomes.get("a").report().together();
    }
  }

  private List<String> regressionRows() {
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < ROWS; i++) {
      double number = random.nextGaussian();
      int category = i % CATEGORIES;
      rows.add(row(number, category, number + 4 * (category % 2) + random.nextGaussian()));
    }
    return rows;
  }

  @Test
  void shouldFitARegressionWithCorrelatedColumnsRareCategoriesAndAnOutlier() throws IOException {
    TestScore score =
        train(
            "linear",
            site -> {
              List<String> rows = regressionRows();
              if (site == 0) {
                rows.set(0, rows.get(0).replaceFirst("[^,]*", "999999"));
              }
              return rows;
            },
            regressionRows());

    // The noise has a deviation of 1. A model that ignores the categories has √5.
    assertThat(score.rmse()).isLessThan(1.1);
  }

  @Test
  void shouldReachThePooledOptimumAlthoughOneSiteHasAnotherLevel() throws IOException {
    IntFunction<List<String>> ofSite =
        site ->
            IntStream.range(0, ROWS)
                .mapToObj(i -> {
                  double number = random.nextGaussian();
                  return row(number, i % CATEGORIES, number + (site == 2 ? 10 : 0));
                })
                .toList();

    TestScore score =
        train(
            "linear",
            ofSite,
            IntStream.range(0, 3).mapToObj(ofSite).flatMap(List::stream).toList());

    // Least squares adds 10/3, which leaves the errors 10/3, 10/3 and 20/3.
    assertThat(score.rmse()).isLessThan(1.02 * Math.sqrt(200.0 / 9));
  }

  @Test
  void shouldFitAClassifierAlthoughEachSiteHasOneClass() throws IOException {
    List<String> yes = new ArrayList<>();
    List<String> no = new ArrayList<>();
    List<String> test = new ArrayList<>();
    double trueLoss = 0;
    for (int i = 0; i < 4 * ROWS; i++) {
      double number = random.nextGaussian();
      int category = i % CATEGORIES;
      double probability = 1 / (1 + StrictMath.exp(-number - (category % 2 == 0 ? 2 : -2)));
      boolean isIll = random.nextDouble() < probability;
      boolean isTest = i < ROWS;
      (isTest ? test : isIll ? yes : no).add(row(number, category, isIll ? "yes" : "no"));
      trueLoss -= isTest ? StrictMath.log(isIll ? probability : 1 - probability) / ROWS : 0;
    }
    int half = no.size() / 2;

    TestScore score =
        train(
            "logistic", List.of(yes, no.subList(0, half), no.subList(half, no.size()))::get, test);

    assertThat(score.loss()).isLessThan(1.1 * trueLoss);
  }
}

package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.model.RocCurve;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScoreHistogramTest {
  private static final long SEED = 11;

  @ParameterizedTest
  @ValueSource(doubles = {0, -4})
  void shouldGiveTheAucOverAllSitesFromTheirHistogramsAlsoForARareClass(double meanLogit) {
    RandomStream random = RandomStream.named(SEED, "scores", 0);
    double[] negatives = scores(random, meanLogit - 0.7);
    double[] positives = scores(random, meanLogit + 0.7);
    ScoreHistogram first =
        ScoreHistogram.of(Arrays.copyOf(negatives, 50), Arrays.copyOf(positives, 150));
    ScoreHistogram second =
        ScoreHistogram.of(
            Arrays.copyOfRange(negatives, 50, 200), Arrays.copyOfRange(positives, 150, 200));

    ScoreHistogram all = first.plus(ScoreHistogram.NONE).plus(second);

    RocCurve exact =
        RocCurve.of(
            400,
            row -> row < 200 ? positives[row] : negatives[row - 200],
            row -> row < 200,
            row -> 1);
    assertThat(all.rows()).isEqualTo(400);
    assertThat(all.rocAuc()).as("seed %d", SEED).isCloseTo(exact.rocAuc(), within(0.005));
  }

  private static double[] scores(RandomStream random, double meanLogit) {
    return DoubleStream.generate(() -> 1 / (1 + StrictMath.exp(-meanLogit - random.nextGaussian())))
        .limit(200)
        .toArray();
  }

  @Test
  void shouldReleaseNoBinOfFewRowsAndStillGiveTheAuc() {
    RandomStream random = RandomStream.named(SEED, "grouped", 0);
    ScoreHistogram exact = ScoreHistogram.of(scores(random, -0.7), scores(random, 0.7));

    ScoreHistogram released = new TestScore(400, 0, 0, 0, 0, exact).ofAtLeast(5).histogram();

    assertThat(released.rows()).isEqualTo(400);
    assertThat(released.negatives()).as("seed %d", SEED).doesNotContain(1, 2, 3, 4);
    assertThat(released.positives()).as("seed %d", SEED).doesNotContain(1, 2, 3, 4);
    assertThat(released.rocAuc()).isCloseTo(exact.rocAuc(), within(0.005));
  }

  @ParameterizedTest
  @CsvSource({"5, 0", "9, 0", "12, 0", "15, 0", "30, 0.95"})
  void shouldPoolAnUnbiasedAucOrNone(int positivesPerSite, double leastShareWithAuc) {
    RandomStream random = RandomStream.named(SEED, "rare", 0);
    int federations = 200;
    DoubleSummaryStatistics errors = new DoubleSummaryStatistics();
    for (int federation = 0; federation < federations; federation++) {
      List<TestScore> released = new ArrayList<>();
      ScoreHistogram exact = ScoreHistogram.NONE;
      for (int site = 0; site < 3; site++) {
        ScoreHistogram own =
            ScoreHistogram.of(
                scores(random, -3), Arrays.copyOf(scores(random, -1.9), positivesPerSite));
        released.add(new TestScore(own.rows(), 0, 0, own.rocAuc(), 0, own).ofAtLeast(5));
        exact = exact.plus(own);
      }
      DoubleStream.of(TestScore.pooled(released).rocAuc() - exact.rocAuc())
          .filter(Double::isFinite)
          .forEach(errors);
    }

    assertThat(errors.getAverage()).as("seed %d", SEED).isCloseTo(0, within(0.01));
    assertThat((double) errors.getCount() / federations).isGreaterThanOrEqualTo(leastShareWithAuc);
  }

  @Test
  void shouldCountCertainPredictionsAndHaveNoAucWithOneClass() {
    assertThat(ScoreHistogram.of(new double[] {0}, new double[] {1}).rocAuc()).isEqualTo(1);
    assertThat(ScoreHistogram.of(new double[] {0.2}, new double[0]).rocAuc()).isNaN();
    assertThat(ScoreHistogram.NONE.rocAuc()).isNaN();
  }

  @Test
  void shouldWithholdScoresOfTooFewRowsAndTheAucOfATooRareClass() {
    ScoreHistogram histogram =
        ScoreHistogram.of(new double[] {0.1, 0.2}, new double[] {0.6, 0.7, 0.8, 0.9});
    TestScore score = new TestScore(6, 0.3, 1, 1, Double.NaN, histogram);
    SiteReport report = new SiteReport("a", 30, 100, score, score, false, "");

    assertThat(report.released(30, true, 2).together().rocAuc()).isEqualTo(1);
    for (TestScore rare :
        List.of(report.released(30, true, 3).together(), report.released(30, true, 3).alone())) {
      assertThat(rare.accuracy()).isEqualTo(1);
      assertThat(rare.rocAuc()).isNaN();
      assertThat(rare.histogram().rows()).isZero();
    }
    assertThat(report.released(30, true, 7).together()).isEqualTo(TestScore.NONE);
    assertThat(report.released(0, false, 2))
        .isEqualTo(
            new SiteReport("a", 0, 100, TestScore.NONE, TestScore.NONE, false, "scores withheld"));
  }
}

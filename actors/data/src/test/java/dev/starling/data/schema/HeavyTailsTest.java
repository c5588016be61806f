package dev.starling.data.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.preprocessing.Moments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToDoubleBiFunction;
import org.junit.jupiter.api.Test;

class HeavyTailsTest {
  private static final long SEED = 3;
  private static final int TRIALS = 100;

  /** Returns in how many trials a column is suspected, whose values depend on the site's index. */
  private static int suspected(ToDoubleBiFunction<Random, Integer> value, int... rows) {
    System.out.println("seed " + SEED);
    Random random = new Random(SEED);
    int count = 0;
    for (int trial = 0; trial < TRIALS; trial++) {
      List<ColumnStatistics> sites = new ArrayList<>();
      for (int site = 0; site < rows.length; site++) {
        Moments moments = new Moments();
        for (int row = 0; row < rows[site]; row++) {
          moments.add(value.applyAsDouble(random, site));
        }
        sites.add(
            new ColumnStatistics(
                "x",
                ColumnStatistics.ColumnType.NUMERIC,
                rows[site],
                0,
                moments.mean(),
                moments.squaredDeviations(),
                Map.of(),
                false,
                null));
      }
      count += HeavyTails.isSuspected(sites) ? 1 : 0;
    }
    return count;
  }

  private static int suspectedAtThreeSites(ToDoubleBiFunction<Random, Integer> value) {
    return suspected(value, 1000, 300, 100);
  }

  private static double logNormal(Random random, double sigma) {
    return StrictMath.exp(sigma * random.nextGaussian());
  }

  @Test
  void shouldSuspectALogNormalColumnOfEitherSign() {
    assertThat(suspectedAtThreeSites((random, site) -> logNormal(random, 2))).isGreaterThan(90);
    assertThat(suspectedAtThreeSites((random, site) -> -logNormal(random, 3))).isGreaterThan(90);
  }

  @Test
  void shouldSeldomSuspectNormalValuesWithAMeanNearZero() {
    assertThat(suspectedAtThreeSites((random, site) -> random.nextGaussian())).isZero();
    assertThat(suspectedAtThreeSites((random, site) -> 0.3 + random.nextGaussian())).isLessThan(5);
    assertThat(suspectedAtThreeSites((random, site) -> (1 + site) * random.nextGaussian()))
        .isLessThan(5);
  }

  @Test
  void shouldNotSuspectARareIndicatorAMildSkewOrAConstant() {
    assertThat(suspectedAtThreeSites((random, site) -> random.nextInt(50) <= site ? 1 : 0))
        .isZero();
    assertThat(suspectedAtThreeSites((random, site) -> logNormal(random, 0.7))).isZero();
    assertThat(suspectedAtThreeSites((random, site) -> 0)).isZero();
  }

  @Test
  void shouldNotJudgeByOneSite() {
    assertThat(suspected((random, site) -> logNormal(random, 2), 1000)).isZero();
  }
}

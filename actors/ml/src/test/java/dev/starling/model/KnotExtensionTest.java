package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KnotExtensionTest {
  private static final long SEED = 3;

  @Test
  void shouldKeepTheFunctionInsideAndBeyondTheRangeAndForMissingValues() {
    System.out.println("seed " + SEED);
    List<ColumnEmbedding> saved =
        List.of(numeric(0, 4, 0, 1, 2, 3, 4, 40), numeric(1, 2, 0, 1, 2), numeric(2, 1, 0, 1));
    List<ColumnEmbedding> extended =
        KnotExtension.extend(
            saved, List.of(numeric(0, 4, -9, -2, 20, 45), saved.get(1), numeric(2, 4, 3, 5, 8)));
    RandomStream random = RandomStream.named(SEED, "values", 0);
    float[] theta;
    Layer first;
    try (Model model = spec(saved).create(3, 0, 1)) {
      theta = new float[model.parameters()];
      first = Models.layers(model).getFirst();
    }
    for (int i = 0; i < theta.length; i++) {
      theta[i] = (float) random.nextGaussian() / 2;
    }
    BitSet missing = new BitSet();
    float[] values = new float[3 * 500];
    for (int i = 0; i < values.length; i++) {
      missing.set(i, i % 7 == 0);
      values[i] = (float) random.nextGaussian() * (i % 2 == 0 ? 2 : 30);
    }
    DataSet rows = new DataSet("rows", 3, 0, values, new float[500]).withMissing(missing);

    float[] transferred = KnotExtension.transfer(theta, saved, first, extended);

    assertThat(transferred).hasSize(theta.length + 4 * 4 + 3);
    assertThat(Evaluator.lossesOf(spec(extended), transferred, rows))
        .containsExactly(Evaluator.lossesOf(spec(saved), theta, rows), within(1e-4));
  }

  @Test
  void shouldAddKnotsOnlyBeyondTheRangeAndInTheGapBeforeAnOutlier() {
    ColumnEmbedding saved = numeric(0, 4, 0, 1, 2, 3, 4, 5, 6, 1000);

    assertThat(knots(extend(saved, numeric(0, 4, -2, 0.5f, 3, 50, 1000, 2000))))
        .containsExactly(-2, 0, 1, 2, 3, 4, 5, 6, 50, 1000, 2000);
    assertThat(knots(extend(saved, saved))).isEqualTo(knots(saved));
  }

  @Test
  void shouldGainFewKnotsADayIfItIsContinuedDaily() {
    ColumnEmbedding time = day(0);
    for (int day = 1; day < 365; day++) {
      time = extend(time, day(day));
    }

    assertThat(knots(time)).hasSizeLessThan(10 * knots(day(0)).length);
    assertThat(knots(time)[knots(time).length - 1]).isGreaterThan(364);
  }

  private static ColumnEmbedding day(int day) {
    float[] knots = new float[513];
    IntStream.range(0, knots.length).forEach(i -> knots[i] = day + i / 513f);
    return numeric(0, 4, knots);
  }

  private static ColumnEmbedding extend(ColumnEmbedding saved, ColumnEmbedding fitted) {
    return KnotExtension.extend(List.of(saved), List.of(fitted)).getFirst();
  }

  private static float[] knots(ColumnEmbedding embedding) {
    return ((ColumnEmbedding.Numeric) embedding).knots();
  }

  private static ColumnEmbedding numeric(int feature, int width, float... knots) {
    return new ColumnEmbedding.Numeric(feature, width, knots, 1, 2);
  }

  private static ModelSpec spec(List<ColumnEmbedding> embeddings) {
    return Models.parse("tabular:8").withEmbeddings(embeddings);
  }
}

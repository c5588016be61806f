package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.preprocessing.FeatureHistogram;
import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SiteMapping;
import dev.starling.data.schema.SiteTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BinnedTableTest {
  private static final int MIN_COUNT = 5;

  @TempDir private Path directory;

  private static DataSchema schema(Scale scale) {
    return new DataSchema(
        List.of(
            FeatureColumn.ofNumbers("x", 0, scale),
            new FeatureColumn("c", List.of("p", "q", "r"), 0, Collections.nCopies(3, Scale.NONE))),
        Target.ofNumber("y", Scale.NONE));
  }

  /** Has heavy tails, repeated values, and few or many missing values and rare categories. */
  private void writeTable(Random random) throws IOException {
    StringBuilder table = new StringBuilder("x,c,y\n");
    double missing = random.nextDouble(0.1);
    for (int row = random.nextInt(20, 300); row > 0; row--) {
      double x = random.nextBoolean() ? random.nextInt(4) : 1 / random.nextGaussian();
      table.append(random.nextDouble() < missing ? "" : x).append(',');
      table
          .append(random.nextDouble() < 0.95 ? 'p' : "qrs".charAt(random.nextInt(3)))
          .append(",1\n");
    }
    Files.writeString(directory.resolve("train.csv"), table);
  }

  private BinnedTable read(Scale scale) {
    SiteTables tables = SiteTables.in(directory, SiteMapping.NONE);
    return new BinnedTable(schema(scale), MIN_COUNT, plain -> tables.read(AgreedSchema.of(plain)));
  }

  @Test
  void shouldReleaseNoSmallCountNorOneThatFollowsFromTheTotal() throws IOException {
    for (long seed = 0; seed < 40; seed++) {
      writeTable(new Random(seed));

      TableHistograms released = read(Scale.NONE).histograms();

      assertThat(released.fit(schema(Scale.NONE))).isTrue();
      for (FeatureHistogram histogram : released.histograms()) {
        assertThat(Arrays.stream(histogram.counts()))
            .as("seed " + seed)
            .allMatch(count -> count >= MIN_COUNT);
        assertThat(released.rows() - histogram.rows())
            .as("seed " + seed)
            .matches(rest -> rest == 0 || rest >= MIN_COUNT);
      }
    }
  }

  @Test
  void shouldTrainNoVectorOfACategoryOnFewRowsNotEvenThatOfTheUnknownOne() throws IOException {
    TableHistograms.Part column = TableHistograms.parts(schema(Scale.NONE)).get(1);
    for (long seed = 0; seed < 40; seed++) {
      writeTable(new Random(seed));

      FeatureHistogram trained = FeatureHistogram.of(column.categoriesIn(read(Scale.NONE).rows()));

      assertThat(Arrays.stream(trained.counts()))
          .as("seed " + seed)
          .allMatch(count -> count >= MIN_COUNT);
    }
  }

  @Test
  void shouldReleaseTheSameBinsUnderAnyScaleAndTrainOnTheirValues() throws IOException {
    writeTable(new Random(1));
    FeatureHistogram plain = read(Scale.NONE).histograms().histograms().get(0);
    Scale shifted = new Scale(0.37, 1.9);

    BinnedTable table = read(shifted);

    assertThat(table.histograms().histograms().get(0)).usingRecursiveComparison().isEqualTo(plain);
    FeatureHistogram trained = FeatureHistogram.of(table.rows().numbers(0));
    assertThat(trained.counts()).isEqualTo(plain.counts());
    assertThat(trained.values()[0]).isEqualTo(shifted.apply(plain.values()[0]));
  }
}

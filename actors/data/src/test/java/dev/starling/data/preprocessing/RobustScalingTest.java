package dev.starling.data.preprocessing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.AsinhTransform;
import dev.starling.data.DataSplit;
import dev.starling.data.Scale;
import dev.starling.data.source.DataSources;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.DoubleFunction;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RobustScalingTest {
  private static final long SEED = 7;

  private final RandomStream random = RandomStream.named(SEED, "cells", 0);
  @TempDir private Path folder;

  @Test
  void shouldKeepOrdinaryValuesApartBesideOutliers() throws IOException {
    String table = table(500, this::levelOrOutlier, x -> x > 50);

    DataSplit data = DataSources.open(table, SEED);

    assertThat(scale(data).apply(60) - scale(data).apply(40)).as("seed %d", SEED).isGreaterThan(1);
    assertThat(data.schema().columns().get(0).imputedValue()).isCloseTo(50, within(2.0));
    assertThat(data.notes()).anyMatch(note -> note.contains("asinh in 'x'"));
    assertThat(scale(DataSources.open(table + "?scale=robust", SEED))).isEqualTo(scale(data));
    // Version 2 holds out other rows, so its statistics differ.
    assertThat(scale(DataSources.open(table + "?scale=robust&reading=2", SEED)).isLinear())
        .isFalse();
    assertThat(scale(DataSources.open(table + "?scale=standard", SEED)).isLinear()).isTrue();
    assertThat(scale(DataSources.open(table + "?reading=2", SEED)).isLinear()).isTrue();
  }

  @Test
  void shouldCompressAHeavyTailOfManyRows() throws IOException {
    Scale scale = scale(DataSources.open(table(9000, this::amount, x -> x > 1), SEED));

    assertThat(scale.asinh().median()).as("seed %d", SEED).isCloseTo(1, within(0.3));
    assertThat(scale.apply(2) - scale.apply(0.5)).isGreaterThan(0.4f);
  }

  @Test
  void shouldLeaveAColumnLinearIfTheTargetIsProportionalToIt() throws IOException {
    assertThat(isLinear(table(500, this::amount, x -> 3 * x))).isTrue();
    assertThat(isLinear(table(500, this::amount, StrictMath::log))).isFalse();
  }

  @Test
  void shouldLeaveNormalRareAndConstantColumnsAlone() throws IOException {
    assertThat(isLinear(table(500, row -> random.nextGaussian(), x -> x > 0))).isTrue();
    assertThat(isLinear(table(500, row -> row % 50 == 0 ? 900 + row : 0, x -> x > 0))).isTrue();
    assertThat(isLinear(table(500, row -> 5, x -> random.nextGaussian()))).isTrue();
  }

  @Test
  void shouldComputeAsinhAsNumPyDoes() {
    AsinhTransform asinh = new AsinhTransform(1, 2);

    // numpy.arcsinh(-3)
    assertThat(asinh.apply(-5)).isCloseTo(-1.8184464592320668, within(1e-15));
    assertThat(asinh.undo(asinh.apply(1e200))).isCloseTo(1e200, within(1e188));
  }

  private double levelOrOutlier(int row) {
    return row % 100 == 9 ? 999_999 : 50 + 10 * random.nextGaussian();
  }

  private double amount(int row) {
    return StrictMath.exp(3 * random.nextGaussian());
  }

  private static boolean isLinear(String table) {
    return scale(DataSources.open(table, SEED)).isLinear();
  }

  private static Scale scale(DataSplit data) {
    return data.schema().scales().get(0);
  }

  private String table(int rows, IntToDoubleFunction feature, DoubleFunction<Object> target)
      throws IOException {
    StringBuilder text = new StringBuilder("x,y\n");
    for (int row = 0; row < rows; row++) {
      double x = feature.applyAsDouble(row);
      text.append(x).append(',').append(target.apply(x)).append('\n');
    }
    return Files.writeString(folder.resolve("table.csv"), text).toString();
  }
}

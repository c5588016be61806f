package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.sample.RowCopies;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class SiteHoldOutTest {
  private static final long SEED = 1;
  private static final int ROWS = 1000;
  private static final int HELD_OUT = 100;

  private final List<String> warnings = new ArrayList<>();

  private static DataSet table(IntUnaryOperator originalOfRow, float mistyped) {
    float[] features = new float[3 * ROWS];
    float[] targets = new float[ROWS];
    for (int row = 0; row < ROWS; row++) {
      RandomStream random = RandomStream.named(SEED, "row", originalOfRow.applyAsInt(row));
      for (int column = 0; column < 3; column++) {
        features[3 * row + column] = (float) random.nextGaussian();
      }
      float target = (float) random.nextGaussian();
      targets[row] = target == mistyped ? 999 : target;
    }
    return new DataSet("rows", 3, 0, features, targets);
  }

  private DataSplit split(DataSet rows, int minRows, String model) {
    List<SiteRequest.Participant> sites =
        List.of(
            new SiteRequest.Participant("a", "", ROWS), new SiteRequest.Participant("b", "", 0));
    return new SiteHoldOut(HELD_OUT, minRows, SEED, rows)
        .split(
            SiteRequest.of("id", Map.of(), sites).describe(Map.of("run.model", model)),
            rows,
            DataSchema.ofNumbers("x", 3, Scale.NONE, Target.ofNumber("y", Scale.NONE)),
            warnings);
  }

  @Test
  void shouldKeepCopiesOutOfValidationWithoutChangingItsSize() {
    DataSet twice = table(row -> row % (ROWS / 2), Float.NaN);
    DataSplit ofLinear = split(twice, 1, "linear");
    assertThat(RowCopies.ofTrainingRows(ofLinear.validation(), ofLinear.train()).cardinality())
        .isGreaterThan(HELD_OUT / 2);
    DataSplit split = split(twice, 1, "tabular");
    assertThat(split.validation().size()).isEqualTo(HELD_OUT);
    assertThat(RowCopies.count(RowCopies.groups(split.validation()).orElseThrow()))
        .isEqualTo(HELD_OUT / 2);
    assertThat(warnings).singleElement().asString().contains("duplicates");
  }

  @Test
  void shouldLeaveOutAnOutlierUnlessTooFewRowsWouldBeBehindALoss() {
    float heldOut = split(table(row -> row, Float.NaN), 1, "tabular").validation().target(0);
    DataSet rows = table(row -> row, heldOut);
    assertThat(split(rows, HELD_OUT, "tabular").validation().size()).isEqualTo(HELD_OUT);
    assertThat(warnings).isEmpty();
    assertThat(split(rows, 10, "tabular").validation().size()).isEqualTo(HELD_OUT - 1);
    assertThat(warnings).singleElement().asString().contains("outlier");
  }
}

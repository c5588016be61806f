package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.sample.HoldOut;
import dev.starling.data.sample.RowCopies;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.schema.RowGroups;
import dev.starling.data.schema.SiteData;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  static SiteData ofSingleRows(DataSet train, Optional<DataSet> test) {
    int all = train.size() + test.map(DataSet::size).orElse(0);
    RowGroups groups =
        new RowGroups(
            IntStream.range(0, train.size()).toArray(),
            List.of(),
            IntStream.range(0, all).toArray(),
            Optional.empty());
    return new SiteData(train, test, List.of(), List.of(), groups);
  }

  private int[] heldOut(DataSet rows, int minCount, String model, int reading) {
    List<SiteRequest.Participant> sites =
        List.of(
            new SiteRequest.Participant("a", "", ROWS), new SiteRequest.Participant("b", "", 0));
    return HoldOut.rowsOf(
        StratifiedHoldOut.VALIDATION,
        new SiteHoldOut(HELD_OUT, minCount, SEED, reading, ofSingleRows(rows, Optional.empty()))
            .parts(
                SiteRequest.of("id", Map.of(), sites).describe(Map.of("run.model", model)),
                rows,
                DataSchema.ofNumbers("x", 3, Scale.NONE, Target.ofNumber("y", Scale.NONE)),
                new SiteFindings(warnings, warnings)));
  }

  private DataSet validation(DataSet rows, int minCount) {
    return rows.subset(heldOut(rows, minCount, "linear", ReadingVersion.LATEST.number()));
  }

  @Test
  void shouldHoldOutTheCopiesOfARowTogether() {
    DataSet validation = validation(table(row -> row % (ROWS / 2), Float.NaN), 1);

    assertThat(validation.size()).isEqualTo(HELD_OUT);
    assertThat(RowCopies.count(RowCopies.groups(validation).orElseThrow())).isEqualTo(HELD_OUT / 2);
    assertThat(warnings).singleElement().asString().contains("duplicates");
  }

  /** The hashes are those of the rows that SiteHoldOut of release 0.7.0 holds out. */
  @ParameterizedTest
  @CsvSource({"linear, 1965066705", "tabular, -952025093"})
  void shouldKeepTheSplitOfAStoredRun(String model, int hash) {
    int[] rows = heldOut(table(row -> row % 555, Float.NaN), 1, model, 0);

    assertThat(Arrays.hashCode(rows)).isEqualTo(hash);
  }

  @Test
  void shouldLeaveOutAnOutlierUnlessTooFewRowsWouldBeBehindALoss() {
    float heldOut = validation(table(row -> row, Float.NaN), 1).target(0);
    DataSet rows = table(row -> row, heldOut);
    assertThat(validation(rows, HELD_OUT).size()).isEqualTo(HELD_OUT);
    assertThat(warnings).isEmpty();
    assertThat(validation(rows, 10).size()).isEqualTo(HELD_OUT - 1);
    assertThat(warnings).singleElement().asString().contains("outlier");
  }
}

package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.RowLayout;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.schema.SchemaJson;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import java.util.Collections;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

final class EmbeddingFitTest {
  private static final DataSchema SHOPS =
      new DataSchema(
          List.of(
              new FeatureColumn(
                  "shop",
                  List.of("a", "b", "c"),
                  0,
                  Collections.nCopies(4, Scale.NONE),
                  true,
                  null)),
          Target.ofNumber("y", Scale.NONE));

  /** The last two rows have the pooled category and an unknown one. */
  private static final DataSet SHOP_ROWS =
      new DataSet(
          "shops", RowLayout.compact(SHOPS), 0, new float[] {0, 0, 0, 2, 3, -1}, new float[6]);

  private static ColumnEmbedding.Numeric numeric(int rows, IntUnaryOperator valueOfRow) {
    return numeric(rows, valueOfRow, true);
  }

  private static ColumnEmbedding.Numeric numeric(
      int rows, IntUnaryOperator valueOfRow, boolean splitsWideBins) {
    float[] values = new float[rows];
    for (int row = 0; row < rows; row++) {
      values[row] = valueOfRow.applyAsInt(row);
    }
    DataSchema schema = DataSchema.ofNumbers("x", 1, Scale.NONE, Target.unnamed(0));
    return (ColumnEmbedding.Numeric)
        EmbeddingFit.of(schema, new DataSet("x", 1, 0, values, new float[rows]), splitsWideBins)
            .get(0);
  }

  @Test
  void shouldPutKnotsAtTheQuantiles() {
    assertThat(numeric(129, row -> row * row).knots())
        .containsExactly(0, 32 * 32, 64 * 64, 96 * 96, 128 * 128);
  }

  @Test
  void shouldSplitTheBinOfAHeavyTailUnlessTheRunIsOlder() {
    IntUnaryOperator tail = row -> row <= 224 ? row : 224 + 300 * (row - 224);
    assertThat(numeric(257, tail).knots()).hasSize(11).endsWith(224, 3424, 6624, 9824);
    assertThat(numeric(257, tail, false).knots()).hasSize(9).endsWith(224, 9824);
  }

  @Test
  void shouldPutNoKnotsBetweenTwoNeighbouringValues() {
    assertThat(numeric(1000, row -> row < 900 ? row % 2 : 5000).knots())
        .containsExactly(0, 1, 5000);
  }

  @Test
  void shouldSpanAllRowsOfALargeTableWithBoundedKnots() {
    assertThat(numeric(200_000, row -> row).knots()).hasSize(513).startsWith(0).endsWith(199_999);
    assertThat(numeric(200_000, row -> row == 77 ? 1 : 0).knots()).containsExactly(0, 1);
  }

  @Test
  void shouldGiveAConstantOrASingleRowOneBin() {
    assertThat(numeric(1, row -> 5).knots()).containsExactly(5, 6);
    assertThat(numeric(100, row -> 1 << 30).width()).isEqualTo(1);
  }

  @Test
  void shouldCountCategoriesAndBeNoWiderThanTheirRows() {
    var shop = (ColumnEmbedding.Categorical) EmbeddingFit.of(SHOPS, SHOP_ROWS, true).get(0);
    assertThat(shop.rows()).containsExactly(3, 0, 1, 2);
    assertThat(shop.width()).isEqualTo(2);
  }

  @Test
  void shouldBeSavedInAFormatThatIsNoMlpButStillASchema() {
    String json =
        ModelJson.write(
            ModelDescription.of("1", "tabular", SHOPS, EmbeddingFit.of(SHOPS, SHOP_ROWS, true)));
    assertThat(json).contains("\"format\" : 3").doesNotContain("\"layers\"");
    assertThat(SchemaJson.read(json).data()).isEqualTo(SHOPS);
    assertThat(SchemaJson.write(SchemaJson.read(json))).contains("\"format\": 2");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ModelJson.read(json.replace("\"feature\" : 0", "\"feature\" : 1")))
        .withMessage("damaged: 'embeddings' does not match 'features'");
  }
}

package dev.starling.ops.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.Target;
import dev.starling.learning.settings.Anneal;
import dev.starling.model.RocCurve;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.ops.results.LossCurves;
import dev.starling.ops.results.LossCurves.Point;
import dev.starling.ops.results.ModelReport;
import dev.starling.ops.results.NamedScore;
import dev.starling.ops.results.RowPredictions;
import dev.starling.summary.ModelScore;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ModelSectionsTest {
  private static final String EVIL = "<b>=1";
  private static final List<NamedScore> SCORES =
      List.of(
          new NamedScore("shared model", new ModelScore(4, 0.5, 0.75, null, null, null)),
          new NamedScore("local-only model", new ModelScore(4, 0.625, null, null, null, null)));

  /** The example of scikit-learn's {@code roc_curve}, whose AUC is 0.75. */
  private static final RowPredictions ROWS =
      new RowPredictions(new float[] {0, 0, 1, 1}, new float[] {0.1f, 0.4f, 0.35f, 0.8f});

  @Test
  void shouldDrawTheRocCurveOfScikitLearn() {
    RocCurve curve = ROWS.roc(1);

    assertThat(curve.falsePositiveRates()).containsExactly(0, 0, 0.5, 0.5, 1);
    assertThat(curve.truePositiveRates()).containsExactly(0, 0.5, 0.5, 1, 1);
    assertThat(curve.rocAuc()).isEqualTo(0.75);
  }

  @Test
  void shouldPutTicksOnRoundNumbersAlsoIfTheDataAreEvenlySpaced() {
    double[] rates = IntStream.rangeClosed(0, 100).mapToDouble(rows -> rows / 100.0).toArray();

    assertThat(axes(rates)).hasSizeGreaterThan(10).isEqualTo(axes(new double[] {0, 0.3, 1}));
  }

  /** Returns the lines of a chart's SVG that have text, or the outlines of glyphs. */
  private static List<String> axes(double[] values) {
    Chart chart = new Chart("x", "y").series("", values, values, Pen.bold(Palette.BLUE));
    return chart
        .plot("roc", "")
        .toSvg()
        .lines()
        .filter(line -> line.contains("</text") || line.contains(" Q"))
        .toList();
  }

  @Test
  void shouldKeepEqualProbabilitiesTogether() {
    RowPredictions tied = new RowPredictions(new float[] {0, 1}, new float[] {0.5f, 0.5f});
    CalibrationCurve curve =
        CalibrationCurve.of(new double[] {0.25, 0.75, 0.25, 0.75}, row -> row > 0);

    assertThat(tied.roc(1).rocAuc()).isEqualTo(0.5);
    assertThat(curve.predicted()).containsExactly(0.25, 0.75);
    assertThat(curve.observed()).containsExactly(0.5, 1);
  }

  @Test
  void shouldShowOnlyTheScoresThatItWasGiven() {
    assertThat(render(ModelReport.of(Target.unnamed(2), "the test rows", SCORES)))
        .contains("<th>local-only model</th><td>0.625</td><td>–</td></tr>")
        .doesNotContain("<svg", "AUC", "constant", "importance", "null");
  }

  @Test
  void shouldKeepNamesAsText() {
    ModelReport report =
        ModelReport.of(Target.ofClasses(EVIL, List.of(EVIL, "yes")), EVIL, SCORES)
            .withPredictions(ROWS)
            .withImportances(
                new ColumnImportances(
                    4, 5, 0.5, List.of(new ColumnImportances.Column(EVIL, 0.1, 0.01))),
                null);

    assertThat(render(report))
        .doesNotContain("<b>")
        .containsPattern("&lt;b&gt;=1</th><td[^>]*>2</td><td[^>]*>·</td>")
        .containsPattern("yes</th><td[^>]*>1</td><td[^>]*>1</td>")
        .contains("&lt;b&gt;=1</th><td>0.1000</td><td>0.0100</td>");
  }

  @Test
  void shouldListTheFrequentConfusionsOfManyClasses() {
    float[] outputs = new float[30];
    outputs[7] = 1;
    ModelReport report =
        ModelReport.of(Target.unnamed(30), "rows", SCORES)
            .withPredictions(new RowPredictions(new float[] {3}, outputs));

    assertThat(render(report))
        .containsPattern(">3</th><th[^>]*>7</th><td>1</td>")
        .doesNotContain("Confusion matrix");
  }

  @Test
  void shouldDrawASingleRowAndNothingOfOutputsThatAreNotFinite() {
    ModelReport report = ModelReport.of(Target.unnamed(0), "rows", SCORES);
    Point only = new Point(0, 0);

    assertThat(
            render(
                report
                    .withPredictions(new RowPredictions(new float[1], new float[1]))
                    .withCurve(
                        new LossCurves(
                            List.of(), List.of(only), only, LossCurves.Saved.LAST, Anneal.NONE))))
        .contains("Residuals against", "from the end of the run")
        .doesNotContain("NaN");
    assertThat(
            render(
                report.withPredictions(new RowPredictions(new float[1], new float[] {Float.NaN}))))
        .doesNotContain("<svg");
  }

  private static String render(ModelReport report) {
    HtmlPage page = new HtmlPage("", "", false);
    new ModelSections(report).write(page);
    String html = page.finish();
    return html.substring(html.indexOf("<main>"));
  }
}

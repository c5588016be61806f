package dev.starling.ops.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.results.ReportInput;
import dev.starling.summary.BaselineSummary;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

class PlotsTest {
  @Test
  void shouldDrawEveryCurveOfAWholeRun() {
    assertThat(Plots.all(SampleRun.input()))
        .extracting(Plot::name)
        .containsExactly(
            "accuracy-seconds",
            "accuracy-updates",
            "accuracy-bytes",
            "loss-seconds",
            "loss-updates",
            "loss-bytes",
            "comparison-updates",
            "staleness-seconds",
            "gossip-rate-seconds",
            "consensus-seconds",
            "split");
  }

  @Test
  void shouldDrawTheValidationScoresOfTheBaselinesBesideValidationCurves() {
    BaselineSummary bounds =
        new BaselineSummary(0.5, new Spread(0.1, 0.2, 0.3), "accuracy", null, null);
    BaselineSummary otherTest =
        new BaselineSummary(0.9, new Spread(0.5, 0.6, 0.7), "accuracy", null, null);
    Spread local = new Spread(0.3, 0.4, 0.5);

    assertThat(accuracyWith(validated(bounds, 0.8, local)))
        .isEqualTo(accuracyWith(validated(otherTest, 0.8, local)))
        .isNotEqualTo(accuracyWith(validated(bounds, 0.7, local)));
  }

  private static String accuracyWith(BaselineSummary bounds) {
    ReportInput run = SampleRun.input();
    ReportInput input =
        new ReportInput(
            run.summary().toBuilder().bounds(bounds).build(),
            run.metrics(),
            run.others(),
            run.split(),
            run.learners(),
            run.config(),
            run.versions(),
            run.command(),
            null,
            List.of(),
            null);
    return Plots.accuracy(input, XAxis.SECONDS).orElseThrow().toSvg();
  }

  @Test
  void shouldMakeAPngOfTwicePixels() throws Exception {
    Plot plot = Plots.accuracy(SampleRun.input(), XAxis.SECONDS).orElseThrow();

    BufferedImage image = ImageIO.read(new ByteArrayInputStream(plot.toPng()));

    assertThat(image.getWidth()).isEqualTo(1800);
    assertThat(image.getHeight()).isEqualTo(1000);
    assertThat(colours(image))
        .as("the median's line and the paper are there")
        .contains(Palette.BLUE.getRGB(), 0xFFFFFFFF);
  }

  @ParameterizedTest
  @EnumSource(XAxis.class)
  void shouldMakeWellFormedSvgWhoseIdsAreItsOwn(XAxis axis) throws Exception {
    String svg = Plots.accuracy(SampleRun.input(), axis).orElseThrow().toSvg();

    Document document = parse(svg);

    assertThat(document.getDocumentElement().getAttribute("viewBox")).isEqualTo("0 0 900 500");
    assertThat(svg)
        .contains("id=\"accuracy-" + axis.name().toLowerCase(Locale.ROOT) + "-clipPath1\"");
    assertThat(svg).doesNotContain("http://www.w3.org/Graphics").hasSizeLessThan(120_000);
  }

  @Test
  void shouldDrawTheSamePictureTwice() {
    assertThat(Plots.loss(SampleRun.input(), XAxis.UPDATES).orElseThrow().toSvg())
        .isEqualTo(Plots.loss(SampleRun.input(), XAxis.UPDATES).orElseThrow().toSvg());
  }

  @Test
  void shouldDrawTheSamePicturesOnSeveralThreads() {
    assertThat(Plots.all(SampleRun.input()).parallelStream().map(Plot::toSvg).toList())
        .isEqualTo(Plots.all(SampleRun.input()).stream().map(Plot::toSvg).toList());
  }

  @Test
  void shouldTellEightRunsApartByColourAndDash() {
    List<String> looks =
        IntStream.range(0, 8)
            .mapToObj(i -> Pen.ofRun(i).color() + " " + Pen.ofRun(i).isDashed())
            .toList();
    List<MetricsSeries> runs =
        IntStream.range(0, 8)
            .mapToObj(i -> new MetricsSeries("run " + i, SampleRun.rows(0.01 * i, 7)))
            .toList();

    String svg = Plots.comparison(runs, true, XAxis.UPDATES).orElseThrow().toSvg();

    assertThat(looks).doesNotHaveDuplicates();
    assertThat(Palette.RUNS).hasSize(8).doesNotHaveDuplicates();
    assertThat(svg).contains("stroke-dasharray");
  }

  @Test
  void shouldDrawNothingForARunWithoutRows() {
    ReportInput empty = input(List.of());

    assertThat(Plots.all(empty)).extracting(Plot::name).containsExactly("split");
  }

  @Test
  void shouldDrawRunsOfOneRowAndRunsThatNeverChange() {
    MetricsRow still =
        MetricsRow.at(0, 0)
            .with(MetricsColumn.UPDATES_MIN, 0)
            .with(MetricsColumn.UPDATES_MAX, 0)
            .with(MetricsColumn.UPDATE_RATE, 0.0)
            .with(MetricsColumn.ACCURACY_MIN, 0)
            .with(MetricsColumn.ACCURACY_MEDIAN, 0)
            .with(MetricsColumn.ACCURACY_MAX, 0)
            .with(MetricsColumn.LOSS_MIN, 0)
            .with(MetricsColumn.LOSS_MEDIAN, 0)
            .with(MetricsColumn.LOSS_MAX, 0)
            .with(MetricsColumn.CONSENSUS_RMS, 0.001)
            .with(MetricsColumn.STALENESS_MEAN, 0.0)
            .with(MetricsColumn.STALENESS_P99, 0.0)
            .with(MetricsColumn.STALENESS_MAX, 0.0)
            .with(MetricsColumn.STALENESS_LOCAL, 0.0)
            .with(MetricsColumn.STALENESS_LAW, 0.0)
            .with(MetricsColumn.STALENESS_RECENT, 0.0)
            .with(MetricsColumn.GOSSIP_RATE, 0.0)
            .with(MetricsColumn.GOSSIP_REQUIRED, 0.0)
            .with(MetricsColumn.GOSSIP_BYTES, 0)
            .with(MetricsColumn.PUSHES_SENT, 0)
            .with(MetricsColumn.PUSHES_MIXED, 0)
            .with(MetricsColumn.PUSHES_PARTIAL, 0)
            .with(MetricsColumn.PUSHES_LOST, 0)
            .with(MetricsColumn.PUSHES_BUSY, 0)
            .with(MetricsColumn.FRAMES_DROPPED, 0);

    for (int rows : new int[] {1, 2, 3}) {
      assertThat(Plots.all(input(IntStream.range(0, rows).mapToObj(i -> still).toList())))
          .as("%d equal rows", rows)
          .hasSize(10)
          .allSatisfy(plot -> parse(plot.toSvg()));
    }
  }

  @Test
  void shouldThinALongRunAndKeepItsEnd() throws Exception {
    List<MetricsRow> rows = SampleRun.rows(0.01, 7);
    List<MetricsRow> many =
        IntStream.range(0, 50_000).mapToObj(i -> rows.get(i * rows.size() / 50_000)).toList();

    String svg = Plots.loss(input(many), XAxis.SECONDS).orElseThrow().toSvg();

    parse(svg);
    assertThat(svg).hasSizeLessThan(150_000);
  }

  private static ReportInput input(List<MetricsRow> rows) {
    ReportInput sample = SampleRun.input();
    return new ReportInput(
        sample.summary(),
        new MetricsSeries("run", rows),
        List.of(),
        sample.split(),
        sample.learners(),
        "",
        "",
        null,
        null,
        List.of(),
        null);
  }

  private static Document parse(String svg) throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(svg)));
  }

  private static List<Integer> colours(BufferedImage image) {
    return IntStream.range(0, image.getWidth())
        .flatMap(x -> IntStream.range(0, image.getHeight()).map(y -> image.getRGB(x, y)))
        .distinct()
        .boxed()
        .toList();
  }

  private static BaselineSummary validated(BaselineSummary test, double centralised, Spread local) {
    return new BaselineSummary(
        test.centralised(),
        test.isolated(),
        test.measure(),
        new BaselineSummary.Validation(centralised, local),
        null);
  }
}

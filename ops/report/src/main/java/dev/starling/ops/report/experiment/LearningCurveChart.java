package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Palette;
import dev.starling.ops.report.Plot;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.LearningCurve.Axis;
import dev.starling.sim.experiment.PlotAxes;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.sweep.MeanCurve;
import dev.starling.sim.sweep.MeanCurve.Value;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Path2D;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Plots learning curves, with one line per sweep point and a band for its 95 % interval. Not
 * thread-safe.
 */
final class LearningCurveChart {
  /** Limits the size of the report; the CSV file has all curves. */
  private static final int MAX_PANELS = 6;

  private static final List<BasicStroke> STROKES =
      List.of(
          new BasicStroke(2),
          dashed(8, 4),
          dashed(2, 3),
          dashed(9, 3, 2, 3),
          dashed(16, 4),
          dashed(2, 8));

  private static final int MAX_CURVES = Palette.RUNS.size() * STROKES.size();

  private final SweepCanvas canvas;
  private final List<MeanCurve> curves;
  private final boolean hasBands;
  private final List<Color> colours = new ArrayList<>();

  /** Gives each arm a colour and each of its points a line style, if there are enough of both. */
  private LearningCurveChart(
      List<MeanCurve> curves, Map<SweepPoint, String> labels, PlotAxes axes) {
    this.curves = curves;
    // More bands would hide the lines.
    hasBands =
        curves.size() <= Palette.RUNS.size()
            && curves.stream().anyMatch(LearningCurveChart::hasInterval);
    Axis axis = curves.get(0).axis();
    canvas =
        new SweepCanvas(
            "mean over seeds" + (hasBands ? ", with 95 % intervals" : ""),
            axes.of(PlotAxes.nameOf(axis), axis.title()),
            axes.of(PlotAxes.CURVES, MeanCurve.title(curves.get(0).metric())));
    List<String> armOfCurve = curves.stream().map(curve -> curve.point().arm()).toList();
    List<String> arms = armOfCurve.stream().distinct().toList();
    int hues = Palette.RUNS.size();
    boolean isByArm =
        arms.size() > 1
            && arms.size() <= hues
            && arms.stream()
                .allMatch(arm -> Collections.frequency(armOfCurve, arm) <= STROKES.size());
    for (int i = 0; i < curves.size(); i++) {
      List<Value> values = curves.get(i).values();
      String label = labels.get(curves.get(i).point());
      // XChart needs distinct names, which arms that differ only in their seeds may lack.
      boolean isUsable = !label.isEmpty() && !canvas.getSeriesMap().containsKey(label);
      XYSeries series =
          canvas.addSeries(
              isUsable ? label : label + " (" + (i + 1) + ")",
              values.stream().mapToDouble(Value::position).toArray(),
              values.stream().mapToDouble(value -> value.estimate().mean()).toArray());
      colours.add(Palette.RUNS.get(isByArm ? arms.indexOf(armOfCurve.get(i)) : i % hues));
      int style =
          isByArm ? Collections.frequency(armOfCurve.subList(0, i), armOfCurve.get(i)) : i / hues;
      series.setMarker(SeriesMarkers.NONE);
      series.setLineColor(colours.get(i));
      series.setLineStyle(STROKES.get(style));
    }
    fit(curves.stream().flatMap(curve -> curve.values().stream()).toList());
  }

  private static BasicStroke dashed(float... pattern) {
    return new BasicStroke(2, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, pattern, 0);
  }

  /**
   * Returns the plots over each axis, for the experiment's first metric that has a curve. All
   * curves share one plot. If there are more points than colours, further plots show them arm by
   * arm.
   */
  static List<Plot> plots(Experiment experiment, List<MeanCurve> all, SeriesNotes notes) {
    SweptFigure metric =
        Stream.concat(
                experiment.figures().stream(),
                Stream.of(LearnerFigure.WORST_ACCURACY, LearnerFigure.WORST_LOSS))
            .filter(figure -> all.stream().anyMatch(curve -> figure.equals(curve.metric())))
            .findFirst()
            .orElse(LearnerFigure.WORST_LOSS);
    Map<SweepPoint, String> labels = PointLabels.of(experiment, arm -> Optional.empty());
    labels.replaceAll((point, label) -> notes.legend(label, List.of(point)));
    List<Plot> plots = new ArrayList<>();
    for (Axis axis : Axis.values()) {
      List<MeanCurve> curves =
          all.stream().filter(c -> metric.equals(c.metric()) && c.axis() == axis).toList();
      List<List<MeanCurve>> panels = panels(curves);
      String name = experiment.name() + "-curves-" + axis.key();
      if (panels.size() > 1 && curves.size() <= MAX_CURVES) {
        plots.add(
            new LearningCurveChart(curves, labels, experiment.axes()).plot(name + "-all", ""));
      }
      for (int i = 0; i < Math.min(MAX_PANELS, panels.size()); i++) {
        String part = panels.size() == 1 ? "" : " (part %d of %d)".formatted(i + 1, panels.size());
        plots.add(
            new LearningCurveChart(panels.get(i), labels, experiment.axes())
                .plot(name + (i == 0 ? "" : "-" + (i + 1)), part));
      }
    }
    return plots;
  }

  private Plot plot(String name, String part) {
    MeanCurve first = curves.get(0);
    return new Plot(
        name,
        MeanCurve.title(first.metric()) + " over " + first.axis().title() + part,
        SweepCanvas.WIDTH,
        SweepCanvas.heightFor(canvas.getSeriesMap().keySet()),
        this::paint);
  }

  private static List<List<MeanCurve>> panels(List<MeanCurve> curves) {
    int colours = Palette.RUNS.size();
    List<List<MeanCurve>> panels = new ArrayList<>();
    List<MeanCurve> panel = new ArrayList<>();
    for (MeanCurve curve : curves) {
      boolean beginsArm =
          curves.size() > colours
              && panel.size() > 1
              && panel.get(0).point().arm().equals(panel.get(1).point().arm())
              && !panel.get(0).point().arm().equals(curve.point().arm());
      if (panel.size() == colours || beginsArm) {
        panel = new ArrayList<>();
      }
      if (panel.isEmpty()) {
        panels.add(panel);
      }
      panel.add(curve);
    }
    return panels;
  }

  /** Fits the y axis to the means, so that a wide interval of few seeds does not flatten them. */
  private void fit(List<Value> values) {
    double end = values.stream().mapToDouble(Value::position).max().orElseThrow();
    canvas.acrossMeasured(0, end, false);
    DoubleSummaryStatistics means =
        values.stream().mapToDouble(value -> value.estimate().mean()).summaryStatistics();
    canvas.upLinear(means.getMin(), means.getMax());
  }

  private void paint(Graphics2D graphics, int width, int height) {
    canvas.paint(graphics, width, height);
    for (int i = 0; i < curves.size(); i++) {
      if (hasBands && hasInterval(curves.get(i))) {
        graphics.setColor(Palette.faint(colours.get(i)));
        graphics.fill(band(curves.get(i).values()));
      }
    }
  }

  private static boolean hasInterval(MeanCurve curve) {
    return curve.values().get(0).estimate().runs() > 1;
  }

  private Path2D band(List<Value> values) {
    Path2D band = new Path2D.Double();
    band.moveTo(x(values.get(0)), y(values.get(0).low()));
    values.forEach(value -> band.lineTo(x(value), y(value.high())));
    for (int k = values.size() - 1; k > 0; k--) {
      band.lineTo(x(values.get(k)), y(values.get(k).low()));
    }
    band.closePath();
    return band;
  }

  private double x(Value value) {
    XYStyler styler = canvas.getStyler();
    return canvas.getScreenXFromChart(
        Math.max(styler.getXAxisMin(), Math.min(styler.getXAxisMax(), value.position())));
  }

  private double y(double score) {
    XYStyler styler = canvas.getStyler();
    return canvas.getScreenYFromChart(
        Math.max(styler.getYAxisMin(), Math.min(styler.getYAxisMax(), score)));
  }
}

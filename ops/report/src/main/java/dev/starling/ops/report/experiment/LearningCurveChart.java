package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Palette;
import dev.starling.ops.report.Plot;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.LearningCurve.Axis;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.sweep.MeanCurve;
import dev.starling.sim.sweep.MeanCurve.Value;
import java.awt.Graphics2D;
import java.awt.geom.Path2D;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.lines.SeriesLines;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Plots learning curves, with one line per sweep point and a band for its 95 % interval. Not
 * thread-safe.
 */
final class LearningCurveChart {
  /** Limits the size of the report; the CSV file has all curves. */
  private static final int MAX_PANELS = 6;

  private final SweepCanvas canvas;
  private final List<MeanCurve> curves;

  private LearningCurveChart(List<MeanCurve> curves, Map<SweepPoint, String> labels) {
    this.curves = curves;
    canvas =
        new SweepCanvas(
            "mean over seeds, with 95 % intervals",
            curves.get(0).axis().title(), MeanCurve.title(curves.get(0).metric()));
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
      series.setMarker(SeriesMarkers.NONE);
      series.setLineColor(Palette.RUNS.get(i));
      series.setLineStyle(i % 2 == 0 ? SeriesLines.SOLID : SeriesLines.DASH_DASH);
    }
    fit(curves.stream().flatMap(curve -> curve.values().stream()).toList());
  }

  /**
   * Returns the plots over each axis, for the experiment's first metric that has a curve. If there
   * are more points than colours, an arm with several points gets plots of its own.
   */
  static List<Plot> plots(Experiment experiment, List<MeanCurve> all) {
    SweptFigure metric =
        Stream.concat(
                experiment.figures().stream(),
                Stream.of(LearnerFigure.WORST_ACCURACY, LearnerFigure.WORST_LOSS))
            .filter(figure -> all.stream().anyMatch(curve -> figure.equals(curve.metric())))
            .findFirst()
            .orElse(LearnerFigure.WORST_LOSS);
    Map<SweepPoint, String> labels = PointLabels.of(experiment, point -> "");
    List<Plot> plots = new ArrayList<>();
    for (Axis axis : Axis.values()) {
      List<List<MeanCurve>> panels =
          panels(all.stream().filter(c -> metric.equals(c.metric()) && c.axis() == axis).toList());
      for (int i = 0; i < Math.min(MAX_PANELS, panels.size()); i++) {
        String name = experiment.name() + "-curves-" + axis.key() + (i == 0 ? "" : "-" + (i + 1));
        String part = panels.size() == 1 ? "" : " (part %d of %d)".formatted(i + 1, panels.size());
        plots.add(
            new Plot(
                name,
                MeanCurve.title(panels.get(i).get(0).metric()) + " over " + axis.title() + part,
                SweepCanvas.WIDTH,
                SweepCanvas.HEIGHT,
                new LearningCurveChart(panels.get(i), labels)::paint));
      }
    }
    return plots;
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
    canvas.across(SweepCanvas.ticksUpTo(end), false);
    DoubleSummaryStatistics means =
        values.stream().mapToDouble(value -> value.estimate().mean()).summaryStatistics();
    canvas.upFitted(means.getMin(), means.getMax());
  }

  private void paint(Graphics2D graphics, int width, int height) {
    canvas.paint(graphics, width, height);
    for (int i = 0; i < curves.size(); i++) {
      List<Value> values = curves.get(i).values();
      if (values.get(0).estimate().runs() > 1) {
        graphics.setColor(Palette.faint(Palette.RUNS.get(i)));
        graphics.fill(band(values));
      }
    }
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
    return canvas.getScreenXFromChart(value.position());
  }

  private double y(double score) {
    XYStyler styler = canvas.getStyler();
    return canvas.getScreenYFromChart(
        Math.max(styler.getYAxisMin(), Math.min(styler.getYAxisMax(), score)));
  }
}

package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Chart;
import dev.starling.ops.report.Palette;
import dev.starling.ops.report.Pen;
import dev.starling.ops.report.Plot;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.PlotAxes;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.experiment.TrialCurve.Axis;
import dev.starling.sim.sweep.MeanCurve;
import dev.starling.sim.sweep.MeanCurve.Value;
import java.awt.Color;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Plots learning curves, with one line per sweep point and a band for its 95 % interval. Stateless.
 */
final class LearningCurveChart {
  /** Limits the size of the report; the CSV file has all curves. */
  private static final int MAX_PANELS = 6;

  private static final float[][] DASHES = {{}, {8, 4}, {2, 3}, {9, 3, 2, 3}, {16, 4}, {2, 8}};

  private static final int MAX_CURVES = Palette.RUNS.size() * DASHES.length;

  private LearningCurveChart() {}

  /**
   * Returns the plots over each axis, for the experiment's first metric that has a curve. All
   * curves share one plot. If there are more points than colours, further plots show them arm by
   * arm. The disagreement and the mean model follow, over the steps.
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
        plots.add(plot(name + "-all", "", curves, labels, experiment));
      }
      for (int i = 0; i < Math.min(MAX_PANELS, panels.size()); i++) {
        String part = panels.size() == 1 ? "" : " (part %d of %d)".formatted(i + 1, panels.size());
        String suffix = i == 0 ? "" : "-" + (i + 1);
        plots.add(plot(name + suffix, part, panels.get(i), labels, experiment));
      }
    }
    for (SweptFigure other : List.of(LearnerFigure.DISAGREEMENT, meanModelOf(all))) {
      List<MeanCurve> curves =
          all.stream().filter(c -> other.equals(c.metric()) && c.axis() == Axis.STEPS).toList();
      if (!other.equals(metric) && !curves.isEmpty() && curves.size() <= MAX_CURVES) {
        plots.add(
            plot(
                experiment.name() + "-curves-" + other.key(),
                "",
                curves,
                labels,
                experiment.withAxes(PlotAxes.NONE)));
      }
    }
    return plots;
  }

  private static SweptFigure meanModelOf(List<MeanCurve> all) {
    return all.stream().anyMatch(curve -> LearnerFigure.MEAN_MODEL_ACCURACY.equals(curve.metric()))
        ? LearnerFigure.MEAN_MODEL_ACCURACY
        : LearnerFigure.MEAN_MODEL_LOSS;
  }

  /** Fits the y axis to the means, so that a wide interval of few seeds does not flatten them. */
  private static Plot plot(
      String name,
      String part,
      List<MeanCurve> curves,
      Map<SweepPoint, String> labels,
      Experiment experiment) {
    PlotAxes axes = experiment.axes();
    ArmColours colours = ArmColours.of(experiment);
    // More bands would hide the lines.
    boolean hasBands =
        curves.size() <= Palette.RUNS.size()
            && curves.stream().anyMatch(LearningCurveChart::hasInterval);
    Axis axis = curves.get(0).axis();
    String metric = MeanCurve.title(curves.get(0).metric());
    Chart chart =
        SweepChart.chartOf(
                axes.of(PlotAxes.nameOf(axis), axis.title()), axes.of(PlotAxes.CURVES, metric))
            .title("mean over seeds" + (hasBands ? ", with 95 % intervals" : ""));
    chart.x().fromZero();
    List<Pen> pens = pens(curves.stream().map(MeanCurve::point).map(colours::of).toList());
    Set<String> used = new HashSet<>(Set.of(""));
    for (int i = 0; i < curves.size(); i++) {
      MeanCurve curve = curves.get(i);
      double[] xs = values(curve, Value::position);
      if (hasBands && hasInterval(curve)) {
        chart.band(
            "", xs, values(curve, Value::low), values(curve, Value::high), pens.get(i).color());
      }
      // Arms that differ only in their seeds may have the same label, or none.
      String label = labels.get(curve.point());
      String entry = used.add(label) ? label : label + " (" + (i + 1) + ")";
      chart.series(entry, xs, values(curve, value -> value.estimate().mean()), pens.get(i));
    }
    return chart.tallPlot(name, metric + " over " + axis.title() + part);
  }

  /**
   * Gives each curve the colour that its arm has in every plot, and its own line style. The curves
   * of a single arm get a colour each.
   */
  private static List<Pen> pens(List<Color> ofArms) {
    int hues = Palette.RUNS.size();
    boolean isByArm =
        (ofArms.size() == 1 || ofArms.stream().distinct().count() > 1)
            && ofArms.stream().allMatch(arm -> Collections.frequency(ofArms, arm) <= DASHES.length);
    List<Pen> pens = new ArrayList<>();
    for (Color arm : ofArms) {
      int i = pens.size();
      int ofArm =
          Collections.frequency(ofArms, arm) > 1
              ? Collections.frequency(ofArms.subList(0, i), arm)
              : Palette.RUNS.indexOf(arm) % DASHES.length;
      // Dashes tell the arms apart in a grey print.
      int style = isByArm ? ofArm : i / hues;
      pens.add(Pen.line(isByArm ? arm : Palette.RUNS.get(i % hues), 2, DASHES[style]));
    }
    return pens;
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

  private static boolean hasInterval(MeanCurve curve) {
    return curve.values().get(0).estimate().runs() > 1;
  }

  private static double[] values(MeanCurve curve, ToDoubleFunction<Value> number) {
    return curve.values().stream().mapToDouble(number).toArray();
  }
}

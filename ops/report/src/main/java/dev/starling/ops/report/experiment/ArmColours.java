package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Palette;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import java.awt.Color;
import java.util.List;
import java.util.Map;

/**
 * Gives each series of an experiment its colour, the same in all plots. In a label such as "push,
 * ln n", the part before the comma decides.
 */
record ArmColours(Map<SweepPoint, String> names, List<String> families) {
  static ArmColours of(Experiment experiment) {
    Map<SweepPoint, String> names =
        SweepChart.seriesNames(experiment, experiment.against().isPresent());
    return new ArmColours(
        names,
        experiment.points().stream().map(names::get).map(ArmColours::family).distinct().toList());
  }

  Color of(SweepPoint point) {
    return Palette.RUNS.get(families.indexOf(family(names.get(point))) % Palette.RUNS.size());
  }

  private static String family(String label) {
    return label.split(",", 2)[0];
  }
}

package dev.starling.sim.experiment;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * A validated experiment definition, as read from its file. Immutable.
 *
 * @param name the name of the file
 * @param claim the hypothesis under test
 * @param refutedBy the outcome that would refute the claim
 * @param remark a note for readers of the results; empty if none
 * @param engine the engine that runs the points
 * @param keys the setting columns of the tables
 * @param figures the metrics; the first is plotted
 * @param across the key on the plot's x axis
 * @param against the measured metric that replaces that key in the plots of the other metrics
 * @param ranking the key for each of whose values the arms are ranked; empty to plot curves
 * @param axes what the file states about the axes of the plots
 * @param points in table order, grouped by arm
 * @param refused the points that cannot be run, each with the reason
 * @param text the file with the overrides applied, as HOCON
 */
@RecordBuilder
public record Experiment(
    String name,
    String claim,
    String refutedBy,
    String remark,
    SweepEngine engine,
    List<SweepKey> keys,
    List<SweptFigure> figures,
    SweepKey across,
    Optional<SweptFigure> against,
    Optional<SweepKey> ranking,
    PlotAxes axes,
    List<SweepPoint> points,
    List<String> refused,
    String text)
    implements ExperimentBuilder.With {

  public Experiment {
    keys = List.copyOf(keys);
    figures = List.copyOf(figures);
    points = List.copyOf(points);
    refused = List.copyOf(refused);
  }

  /** Returns the total number of runs. */
  public int runs() {
    return points.stream().mapToInt(SweepPoint::seeds).sum();
  }

  /** Returns the keys that differ between points, and always the key on the x axis. */
  public List<SweepKey> varied() {
    return keys.stream()
        .filter(key ->
            key.equals(across)
                || points.stream().map(point -> point.setting(key)).distinct().count() > 1)
        .toList();
  }
}

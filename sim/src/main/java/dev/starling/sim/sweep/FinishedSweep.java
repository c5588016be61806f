package dev.starling.sim.sweep;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.TrialResult;
import java.util.List;
import java.util.Map;

/**
 * All runs of a sweep, from which its results are derived.
 *
 * @param runs for each point of the experiment, in seed order and all of one release
 * @param releases the versions of Starling that made the runs
 */
public record FinishedSweep(
    Experiment experiment, Map<SweepPoint, List<TrialResult>> runs, List<String> releases) {}

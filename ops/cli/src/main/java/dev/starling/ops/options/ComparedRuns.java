package dev.starling.ops.options;

import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.runs.SitesSummary;
import dev.starling.rundir.RunDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Earlier runs to plot beside a new run. Each is labelled with its directory, and also with its
 * learning-rate schedule if the schedules differ. Immutable.
 *
 * @param name label of the new run's curves
 */
public record ComparedRuns(String name, List<MetricsSeries> others) {
  public ComparedRuns {
    others = List.copyOf(others);
  }

  /**
   * Reads the metrics of the earlier runs.
   *
   * @param schedule learning-rate schedule of the new run
   * @throws IllegalArgumentException if a path in {@code earlier} is not the directory of a
   *     finished run
   */
  static ComparedRuns of(Path directory, String schedule, List<Path> earlier) {
    for (Path run : earlier) {
      if (SitesSummary.read(run).isPresent()) {
        throw new IllegalArgumentException(
            run + " is a run among sites, which has no metrics.csv to plot: use starling compare");
      }
    }
    List<RunDirectory> runs = earlier.stream().map(RunDirectory::open).toList();
    List<String> schedules =
        Stream.concat(Stream.of(schedule), runs.stream().map(ComparedRuns::schedule)).toList();
    List<Path> paths = Stream.concat(Stream.of(directory), earlier.stream()).toList();
    List<String> names = names(paths, schedules);
    List<MetricsSeries> series = new ArrayList<>();
    for (int i = 0; i < runs.size(); i++) {
      series.add(new MetricsSeries(names.get(i + 1), runs.get(i).readMetrics()));
    }
    return new ComparedRuns(names.get(0), series);
  }

  /** Returns a label per directory: the file names if they are distinct, otherwise the paths. */
  public static List<String> names(List<Path> paths) {
    List<String> last =
        paths.stream()
            .map(path -> String.valueOf(path.toAbsolutePath().normalize().getFileName()))
            .toList();
    boolean apart = new HashSet<>(last).size() == last.size();
    return apart ? last : paths.stream().map(Path::toString).toList();
  }

  private static List<String> names(List<Path> paths, List<String> schedules) {
    List<String> plain = names(paths);
    boolean alike = new HashSet<>(schedules).size() == 1;
    List<String> names = new ArrayList<>();
    for (int i = 0; i < plain.size(); i++) {
      String name = plain.get(i);
      String schedule = schedules.get(i);
      names.add(alike || schedule.isEmpty() ? name : name + " (" + schedule + " schedule)");
    }
    return names;
  }

  /**
   * Returns the run's learning-rate schedule, or "" if this version cannot read its configuration.
   */
  private static String schedule(RunDirectory run) {
    try {
      return RunConfig.open(run).describe().steps().schedule();
    } catch (IllegalArgumentException unknown) {
      return "";
    }
  }
}

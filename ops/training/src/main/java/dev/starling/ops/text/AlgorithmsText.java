package dev.starling.ops.text;

import dev.starling.algorithm.Setting;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.algorithm.registry.AlgorithmSpec.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Describes algorithms and their settings as text, from their declarations. Stateless. */
public final class AlgorithmsText {
  private static final List<String> TITLES =
      List.of("--algorithm", "mixes", "models sent per update", "mean kept", "needs");

  private static final String NOTES =
      """

      n is the number of learners, H is algorithm.sync-period, and fanout is the number of peers that
      algorithm.fanout-fraction selects. "Mean kept" says whether mixing leaves the mean of all models unchanged.
      Change a setting with --set, such as --set algorithm.sync-period=10.

      Against Byzantine learners, algorithm.mixing takes clipped, trimmed, median, krum or geometric-median,
      none of which keeps the mean, with these:
      %s
      There, same-spread helps learners that each begin with a model of their own (run.init = own).

      algorithm.compression takes top-k, random-k, qsgd, rotated or half, with these:
      %s
      gossip takes only rotated, half, or adaptive: as much as its link requires, and then learners are slowed.

      --algorithm class:NAME runs a class of your own (experimental): see docs/extending.md.
      """;

  private AlgorithmsText() {}

  /** Returns the table of all built-in algorithms, with notes on how to read it. */
  public static String list() {
    return table(AlgorithmRegistry.all())
        + NOTES.formatted(namesWith(Capability.ROBUST_MIXING), namesWith(Capability.COMPRESSION));
  }

  /** Returns a row for each algorithm, followed by its summary, source and settings. */
  public static String table(List<AlgorithmSpec> specs) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(TITLES);
    specs.forEach(spec -> rows.add(cells(spec)));
    StringBuilder text = new StringBuilder(line(rows, 0)).append('\n');
    for (int index = 0; index < specs.size(); index++) {
      text.append(line(rows, index + 1)).append('\n');
      details(specs.get(index)).forEach(each -> text.append("    ").append(each).append('\n'));
    }
    return text.toString();
  }

  /** Returns the settings of all built-in algorithms as comments of a configuration file. */
  public static String configComments() {
    StringBuilder text = new StringBuilder();
    for (AlgorithmSpec spec : AlgorithmRegistry.all()) {
      List<String> lines = settingLines(spec);
      if (!lines.isEmpty()) {
        text.append("\n# With algorithm.name = ").append(spec.name());
        text.append(spec.isOwnRule() ? " (Starling's own variant):\n" : ":\n");
        lines.forEach(line -> text.append("#   ").append(line).append('\n'));
      }
    }
    return text.toString();
  }

  private static List<String> cells(AlgorithmSpec spec) {
    String timing =
        switch (spec.timing()) {
          case GOSSIP -> "at random times";
          case ASYNCHRONOUS -> "asynchronously";
          case SYNCHRONOUS -> "synchronously";
        };
    return List.of(
        spec.name(), timing, spec.traffic(), "" + spec.meanPreservation(), "" + spec.graph());
  }

  private static List<String> details(AlgorithmSpec spec) {
    List<String> lines = new ArrayList<>();
    lines.add(spec.summary());
    if (spec.isOwnRule()) {
      lines.add("Starling's own variant, based on " + spec.source() + ".");
    } else if (!spec.source().isEmpty()) {
      lines.add("Source: " + spec.source() + ".");
    }
    if (!spec.deviations().isEmpty()) {
      lines.add("Deviations: " + spec.deviations());
    }
    if (!spec.aliases().isEmpty()) {
      lines.add("Also known as " + String.join(", ", spec.aliases()) + ".");
    }
    lines.addAll(settingLines(spec));
    spec.metrics().forEach(each -> lines.add("Metric " + each.name() + ": " + each.title()));
    return lines;
  }

  private static List<String> settingLines(AlgorithmSpec spec) {
    List<String> lines = new ArrayList<>();
    for (Setting setting : spec.settings()) {
      List<String> notes = new ArrayList<>(List.of(setting.domain()));
      setting.fallback().ifPresent(other -> notes.add("auto is algorithm." + other.name()));
      double robust = spec.defaultOf(setting, "median");
      if (robust != setting.defaultValue()) {
        notes.add("default " + Setting.format(robust) + " with robust mixing");
      }
      String value =
          setting.fallback().isPresent()
              ? AlgorithmSpec.AUTO
              : Setting.format(setting.defaultValue());
      lines.add(
          "algorithm.%s = %s  # %s".formatted(setting.name(), value, String.join("; ", notes)));
      lines.add("    # " + setting.help());
    }
    if (!spec.defaultCompression().equals("none")) {
      lines.add("algorithm.compression = \"" + spec.defaultCompression() + "\"");
    }
    return lines;
  }

  private static String namesWith(Capability capability) {
    return AlgorithmRegistry.all().stream()
        .filter(spec -> spec.has(capability))
        .map(AlgorithmSpec::name)
        .collect(Collectors.joining(", "));
  }

  private static String line(List<List<String>> rows, int row) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < TITLES.size(); column++) {
      int at = column;
      int width = rows.stream().mapToInt(each -> each.get(at).length()).max().orElse(0);
      line.append(String.format(Locale.ROOT, "%-" + (width + 2) + "s", rows.get(row).get(column)));
    }
    return line.toString().stripTrailing();
  }
}

package dev.starling.ops.text;

import dev.starling.algorithm.Setting;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.algorithm.registry.AlgorithmSpec.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes algorithms and their settings as text, from their declarations. Stateless. */
public final class AlgorithmsText {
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

      --algorithm class:NAME or python:FILE.py:CLASS runs your own (experimental): see docs/extending.md.
      """;

  private AlgorithmsText() {}

  /** Returns the table of all built-in algorithms, with notes on how to read it. */
  public static String list() {
    return table(AlgorithmRegistry.all())
        + NOTES.formatted(namesWith(Capability.ROBUST_MIXING), namesWith(Capability.COMPRESSION));
  }

  /** Returns a row for each algorithm, followed by its summary, source and settings. */
  public static String table(List<AlgorithmSpec> specs) {
    List<String> rows =
        new FactTable<>(specs)
            .words("--algorithm", AlgorithmSpec::name)
            .words("mixes", AlgorithmsText::timing)
            .words("models sent per update", AlgorithmSpec::traffic)
            .words("mean kept", spec -> spec.meanPreservation().toString())
            .words("needs", spec -> spec.graph().toString())
            .text()
            .lines()
            .toList();
    StringBuilder text = new StringBuilder(rows.get(0)).append('\n');
    for (int index = 0; index < specs.size(); index++) {
      text.append(rows.get(index + 1)).append('\n');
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

  private static String timing(AlgorithmSpec spec) {
    return switch (spec.timing()) {
      case GOSSIP -> "at random times";
      case ASYNCHRONOUS -> "asynchronously";
      case SYNCHRONOUS -> "synchronously";
    };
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
}

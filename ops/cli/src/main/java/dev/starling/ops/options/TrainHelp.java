package dev.starling.ops.options;

import java.util.Arrays;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Groups the options of the training commands under headings in {@code --help}, in the order of
 * {@link TrainKeyOption}. Stateless.
 */
public final class TrainHelp {
  private static final List<String> RESULTS =
      List.of("--format", "--quiet", "--average", "--compare", "--resume", "--web", "--timeline");

  /** Options that say where a run executes; each belongs to only one command. */
  private static final List<String> PLACE =
      List.of(
          "--cluster",
          "--cluster-name",
          "--tls",
          "--tls-key",
          "--tls-certificate",
          "--tls-authority",
          "--seal",
          "--send-data",
          "--detach",
          "--no-wait",
          "--sites",
          "--only-sites",
          "--min-sites",
          "--wait",
          "--jvms");

  private TrainHelp() {}

  /** Adds the options of {@link TrainKeyOption} and the grouped help layout to {@code command}. */
  public static void addTo(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    Arrays.stream(TrainKeyOption.values()).map(TrainKeyOption::spec).forEach(spec::addOption);
    command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, TrainHelp::options);
  }

  private static String options(Help help) {
    List<OptionSpec> all = help.commandSpec().options();
    StringBuilder text = new StringBuilder();
    for (TrainKeyOption.Group group : TrainKeyOption.Group.values()) {
      List<OptionSpec> members = all.stream().filter(option -> group(option) == group).toList();
      if (members.isEmpty()) {
        continue;
      }
      // Each group needs its own layout, because a layout cannot contain headings.
      Help.Layout layout = help.createDefaultLayout(all, List.of(), help.colorScheme());
      layout.addOptions(members, help.parameterLabelRenderer());
      text.append(text.isEmpty() ? "" : System.lineSeparator())
          .append(help.colorScheme().text("@|bold " + group.heading() + ":|@").toString())
          .append(System.lineSeparator())
          .append(layout);
    }
    return text.toString();
  }

  private static TrainKeyOption.Group group(OptionSpec option) {
    String name = option.longestName();
    for (TrainKeyOption known : TrainKeyOption.values()) {
      if (Arrays.asList(option.names()).contains(known.option())) {
        return known.group();
      }
    }
    if (PLACE.contains(name)) {
      return TrainKeyOption.Group.PLACE;
    }
    return RESULTS.contains(name)
        ? TrainKeyOption.Group.RESULTS
        : TrainKeyOption.Group.CONFIGURATION;
  }
}

package dev.starling.ops;

import dev.starling.data.NearestName;
import dev.starling.ops.command.AlgorithmsCommand;
import dev.starling.ops.command.ApproveCommand;
import dev.starling.ops.command.BaseCommand;
import dev.starling.ops.command.BenchCommand;
import dev.starling.ops.command.CertificateCommand;
import dev.starling.ops.command.CompareCommand;
import dev.starling.ops.command.CompletionCommand;
import dev.starling.ops.command.ConfigCommand;
import dev.starling.ops.command.DoctorCommand;
import dev.starling.ops.command.EvaluateCommand;
import dev.starling.ops.command.ExperimentCommand;
import dev.starling.ops.command.ExportCommand;
import dev.starling.ops.command.FetchCommand;
import dev.starling.ops.command.LocalCommand;
import dev.starling.ops.command.MemberCommand;
import dev.starling.ops.command.NodeCommand;
import dev.starling.ops.command.PredictCommand;
import dev.starling.ops.command.ReplayCommand;
import dev.starling.ops.command.RunsCommand;
import dev.starling.ops.command.SchemaCommand;
import dev.starling.ops.command.SimulateCommand;
import dev.starling.ops.command.StatusCommand;
import dev.starling.ops.command.StopCommand;
import dev.starling.ops.command.TokenCommand;
import dev.starling.ops.command.TopologyCommand;
import dev.starling.ops.command.TrainCommand;
import dev.starling.ops.command.TrainingCommand;
import dev.starling.ops.options.TrainHelp;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.Versions;
import dev.starling.ops.terminal.Console;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Registry of the subcommands of {@code starling}. Reading all their options by reflection would
 * dominate start-up time, so a command that is not on the command line is registered as a stub (an
 * outline): only a name and a header, for the help's command list and for suggestions.
 */
final class Subcommands {
  /**
   * The commands of the Python wheel. They run without the libraries of the others, which must stay
   * stubs even if an argument is spelled like one of them.
   */
  static final Set<String> STANDALONE = Set.of("member", "status", "token", "certificate");

  /** Prefix of an argument file, which has not been read yet and may name any command. */
  private static final String WORDS_OF_FILE = "@";

  private final Console console;
  private final Interruption interruption;
  private final List<Subcommand> all;

  Subcommands(Console console, Interruption interruption) {
    this.console = console;
    this.interruption = interruption;
    // Lambdas, because a constructor reference would link a class whose libraries may be absent.
    all =
        List.of(
            new Subcommand(TrainCommand.class, () -> new TrainCommand()),
            new Subcommand(SimulateCommand.class, () -> new SimulateCommand()),
            new Subcommand(LocalCommand.class, () -> new LocalCommand()),
            new Subcommand(NodeCommand.class, () -> new NodeCommand()),
            new Subcommand(MemberCommand.class, () -> new MemberCommand()),
            new Subcommand(StatusCommand.class, () -> new StatusCommand()),
            new Subcommand(StopCommand.class, () -> new StopCommand()),
            new Subcommand(FetchCommand.class, () -> new FetchCommand()),
            new Subcommand(ApproveCommand.class, () -> new ApproveCommand()),
            new Subcommand(TokenCommand.class, () -> new TokenCommand()),
            new Subcommand(CertificateCommand.class, () -> new CertificateCommand()),
            new Subcommand(ReplayCommand.class, () -> new ReplayCommand()),
            new Subcommand(RunsCommand.class, () -> new RunsCommand()),
            new Subcommand(CompareCommand.class, () -> new CompareCommand()),
            new Subcommand(SchemaCommand.class, () -> new SchemaCommand()),
            new Subcommand(EvaluateCommand.class, () -> new EvaluateCommand()),
            new Subcommand(PredictCommand.class, () -> new PredictCommand()),
            new Subcommand(ExportCommand.class, () -> new ExportCommand()),
            new Subcommand(ExperimentCommand.class, () -> new ExperimentCommand()),
            new Subcommand(AlgorithmsCommand.class, () -> new AlgorithmsCommand()),
            new Subcommand(TopologyCommand.class, () -> new TopologyCommand()),
            new Subcommand(ConfigCommand.class, () -> new ConfigCommand()),
            new Subcommand(CompletionCommand.class, () -> new CompletionCommand()),
            new Subcommand(DoctorCommand.class, () -> new DoctorCommand()),
            new Subcommand(BenchCommand.class, () -> new BenchCommand()));
  }

  private record Subcommand(Class<?> type, Supplier<BaseCommand> command) {

    String name() {
      return annotation().name();
    }

    CommandLine outline() {
      CommandSpec spec = CommandSpec.create().name(name());
      spec.usageMessage().header(annotation().header());
      return new CommandLine(spec);
    }

    CommandLine whole(Console console, Interruption interruption) {
      CommandLine line = new CommandLine(command.get().attach(console, interruption));
      addStandardOptions(line);
      if (TrainingCommand.class.isAssignableFrom(type)) {
        TrainHelp.addTo(line);
      }
      return line;
    }

    private Command annotation() {
      return type.getAnnotation(Command.class);
    }
  }

  /**
   * Registers all subcommands: in full those that {@code words} may invoke, the others as stubs.
   *
   * @param words the command-line arguments
   */
  void addTo(CommandLine starling, Set<String> words) {
    boolean mayMeanAny =
        words.contains(CompletionCommand.NAME)
            || words.stream().anyMatch(word -> word.startsWith(WORDS_OF_FILE));
    for (Subcommand each : all) {
      boolean isMeant = mayMeanAny || words.contains(each.name());
      starling.addSubcommand(
          each.name(), isMeant ? each.whole(console, interruption) : each.outline());
    }
  }

  /**
   * Suggests a correction for an unknown option: the closest option of {@code command}, or else one
   * of another command, together with that command's name.
   *
   * @param typed starts with dashes; may end in {@code =} and a value
   * @return empty if no option is close
   */
  String optionNear(String typed, CommandLine command) {
    String bare = bare(typed.split("=", 2)[0]);
    String own = nearest(bare, command);
    if (!own.isEmpty()) {
      return own;
    }
    return all.stream()
        .map(each -> Map.entry(each.name(), nearestIfInstalled(bare, each)))
        .filter(found -> !found.getValue().isEmpty())
        .findFirst()
        .map(found -> found.getValue() + " of 'starling " + found.getKey() + "'")
        .orElse("");
  }

  /**
   * Adds {@code --help} and {@code --version} to a command and to its own subcommands. A subcommand
   * that is a method must also declare them in its annotation, because picocli passes options that
   * were added later as arguments of the method.
   */
  static void addStandardOptions(CommandLine command) {
    command
        .getCommandSpec()
        .mixinStandardHelpOptions(true)
        .versionProvider(() -> Versions.lines().toArray(String[]::new));
    command.getSubcommands().values().forEach(Subcommands::addStandardOptions);
  }

  private String nearestIfInstalled(String bare, Subcommand command) {
    try {
      return nearest(bare, command.whole(console, interruption));
    } catch (LinkageError lacksLibraries) {
      return "";
    }
  }

  private static String nearest(String bare, CommandLine command) {
    List<String> names =
        command.getCommandSpec().options().stream()
            .filter(option -> !option.hidden())
            .flatMap(option -> Stream.of(option.names()))
            .filter(name -> name.startsWith("--"))
            .map(Subcommands::bare)
            .toList();
    String near = NearestName.of(bare, names);
    return near.isEmpty() ? "" : "--" + near;
  }

  /** Strips the leading dashes, which would otherwise count as matching characters. */
  private static String bare(String option) {
    return option.replaceFirst("^-+", "");
  }
}

package dev.starling.ops;

import dev.starling.data.NearestName;
import dev.starling.ops.command.AlgorithmsCommand;
import dev.starling.ops.command.ApproveCommand;
import dev.starling.ops.command.BenchCommand;
import dev.starling.ops.command.CertificateCommand;
import dev.starling.ops.command.CompareCommand;
import dev.starling.ops.command.CompletionCommand;
import dev.starling.ops.command.ConfigCommand;
import dev.starling.ops.command.DoctorCommand;
import dev.starling.ops.command.EvaluateCommand;
import dev.starling.ops.command.ExperimentCommand;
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
import dev.starling.ops.command.TopologyCommand;
import dev.starling.ops.command.TrainCommand;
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
  static final Set<String> STANDALONE = Set.of("member", "status", "certificate");

  /** Prefix of an argument file, which has not been read yet and may name any command. */
  private static final String WORDS_OF_FILE = "@";

  private final List<Subcommand> all;

  Subcommands(Console console, Interruption interruption) {
    all =
        List.of(
            ofRuns(TrainCommand.class, () -> new TrainCommand(console, interruption)),
            ofRuns(SimulateCommand.class, () -> new SimulateCommand(console, interruption)),
            ofRuns(LocalCommand.class, () -> new LocalCommand(console, interruption)),
            of(NodeCommand.class, () -> new NodeCommand(console, interruption)),
            of(MemberCommand.class, () -> new MemberCommand(console, interruption)),
            of(StatusCommand.class, () -> new StatusCommand(console, interruption)),
            of(StopCommand.class, () -> new StopCommand(console)),
            of(FetchCommand.class, () -> new FetchCommand(console)),
            of(ApproveCommand.class, () -> new ApproveCommand(console)),
            of(CertificateCommand.class, () -> new CertificateCommand(console)),
            of(ReplayCommand.class, () -> new ReplayCommand(console, interruption)),
            of(RunsCommand.class, () -> new RunsCommand(console, interruption)),
            of(CompareCommand.class, () -> new CompareCommand(console)),
            of(SchemaCommand.class, () -> new SchemaCommand(console)),
            of(EvaluateCommand.class, () -> new EvaluateCommand(console)),
            of(PredictCommand.class, () -> new PredictCommand(console, interruption)),
            of(ExperimentCommand.class, () -> new ExperimentCommand(console)),
            of(AlgorithmsCommand.class, () -> new AlgorithmsCommand(console)),
            of(TopologyCommand.class, () -> new TopologyCommand(console)),
            of(ConfigCommand.class, () -> new ConfigCommand(console)),
            of(CompletionCommand.class, () -> new CompletionCommand(console)),
            of(DoctorCommand.class, () -> new DoctorCommand(console)),
            of(BenchCommand.class, () -> new BenchCommand(console)));
  }

  /**
   * @param makesRuns whether the command takes the options that set a run's configuration keys
   */
  private record Subcommand(Class<?> type, boolean makesRuns, Supplier<?> command) {

    String name() {
      return annotation().name();
    }

    CommandLine outline() {
      CommandSpec spec = CommandSpec.create().name(name());
      spec.usageMessage().header(annotation().header());
      return new CommandLine(spec);
    }

    CommandLine whole() {
      CommandLine line = new CommandLine(command.get());
      addStandardOptions(line);
      if (makesRuns) {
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
      starling.addSubcommand(each.name(), isMeant ? each.whole() : each.outline());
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

  private static String nearestIfInstalled(String bare, Subcommand command) {
    try {
      return nearest(bare, command.whole());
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

  private static Subcommand ofRuns(Class<?> type, Supplier<?> command) {
    return new Subcommand(type, true, command);
  }

  private static Subcommand of(Class<?> type, Supplier<?> command) {
    return new Subcommand(type, false, command);
  }
}

package dev.starling.ops.command;

import dev.starling.config.ConfigReference;
import dev.starling.ops.launch.VersionLines;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.text.AlgorithmsText;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code starling config}: prints every key that a configuration file or {@code --set} accepts. */
@Command(
    name = "config",
    header = "Prints every key of a run's configuration with its default and what it does.",
    description = {
      "",
      "The output is a configuration file that changes nothing: copy what you want to change into a"
          + " file of your own for 'starling train --config FILE', or name single keys with --set.",
      ""
    },
    mixinStandardHelpOptions = true,
    versionProvider = VersionLines.class)
public final class ConfigCommand implements Callable<Integer> {
  private final Console console;

  public ConfigCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    console.result().print(ConfigReference.hocon());
    console.result().print(AlgorithmsText.configComments());
    console.result().flush();
    return ExitCode.OK.number();
  }
}

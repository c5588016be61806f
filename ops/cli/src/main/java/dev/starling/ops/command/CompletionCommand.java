package dev.starling.ops.command;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.terminal.Console;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code starling completion}: prints a tab-completion script for bash and zsh. */
@Command(
    name = CompletionCommand.NAME,
    header = "Prints a shell completion script for bash and zsh.",
    footer = {
      "",
      "Examples:",
      "  source <(starling completion)",
      "  starling completion > ~/.local/share/bash-completion/completions/starling"
    })
public final class CompletionCommand implements Callable<Integer> {
  /** The command's name. When it is given, the options of all commands must be loaded. */
  public static final String NAME = "completion";

  private final Console console;

  @Spec private CommandSpec spec;

  public CompletionCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    String script = AutoComplete.bash(spec.root().name(), spec.root().commandLine());
    // Bash cannot read carriage returns, on Windows either.
    console.print(script.replace("\r\n", "\n"));
    return ExitCode.OK.number();
  }
}

package dev.starling.ops.command;

import picocli.AutoComplete;
import picocli.CommandLine.Command;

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
public final class CompletionCommand extends BaseCommand implements Runnable {
  /** The command's name. When it is given, the options of all commands must be loaded. */
  public static final String NAME = "completion";

  @Override
  public void run() {
    String script = AutoComplete.bash(spec.root().name(), spec.root().commandLine());
    // Bash cannot read carriage returns, on Windows either.
    console.print(script.replace("\r\n", "\n"));
  }
}

package dev.starling.ops;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.starling.ops.command.CompletionCommand;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * Writes each command's {@code --help} text at build time, so that the start script can show it
 * without starting a JVM. Stateless.
 */
public final class HelpPages {
  private HelpPages() {}

  /**
   * Writes one file per command, named after the command, such as {@code starling runs show}.
   *
   * @param args the output directory
   */
  public static void main(String[] args) throws IOException {
    Path folder = Files.createDirectories(Path.of(args[0]));
    for (Map.Entry<String, String> page : inColours().entrySet()) {
      Files.writeString(folder.resolve(page.getKey()), page.getValue());
    }
  }

  /** Returns the pages by command name, with ANSI codes that are stripped for plain output. */
  static Map<String, String> inColours() {
    Map<String, String> pages = new TreeMap<>();
    PrintStream none = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    // The completion command makes every subcommand load with all of its options.
    Set<String> words = Set.of(CompletionCommand.NAME);
    add(Starling.commandLine(new Console(none, none, 0), Interruption.none(), words), pages);
    return pages;
  }

  private static void add(CommandLine command, Map<String, String> pages) {
    pages.put(command.getCommandSpec().qualifiedName(), command.getUsageMessage(Ansi.ON));
    command.getSubcommands().values().forEach(each -> add(each, pages));
  }
}

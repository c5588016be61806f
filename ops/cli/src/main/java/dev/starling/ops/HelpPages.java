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
 * What {@code --help} says of each command, written down by the build: the start script shows it
 * without starting a Java. Stateless.
 */
public final class HelpPages {
  private HelpPages() {}

  /**
   * @param args the folder of the pages, each of which gets the name of its command, such as {@code
   *     starling runs show}
   */
  public static void main(String[] args) throws IOException {
    Path folder = Files.createDirectories(Path.of(args[0]));
    for (Map.Entry<String, String> page : inColours().entrySet()) {
      Files.writeString(folder.resolve(page.getKey()), page.getValue());
    }
  }

  /** The pages by the names of their commands; where no colours are wanted, their codes go. */
  static Map<String, String> inColours() {
    Map<String, String> pages = new TreeMap<>();
    PrintStream none = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    // Who types this command needs all others whole.
    Set<String> words = Set.of(CompletionCommand.NAME);
    add(Starling.commandLine(new Console(none, none, 0), Interruption.none(), words), pages);
    return pages;
  }

  private static void add(CommandLine command, Map<String, String> pages) {
    pages.put(command.getCommandSpec().qualifiedName(), command.getUsageMessage(Ansi.ON));
    command.getSubcommands().values().forEach(each -> add(each, pages));
  }
}

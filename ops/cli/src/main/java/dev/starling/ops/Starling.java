package dev.starling.ops;

import com.typesafe.config.ConfigFactory;
import dev.starling.ops.launch.FullHeap;
import dev.starling.ops.launch.LogLevels;
import dev.starling.ops.launch.Signals;
import dev.starling.ops.options.TrustOption;
import dev.starling.ops.process.DnsCache;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.PythonTimeout;
import dev.starling.ops.process.StandardOutput;
import dev.starling.ops.terminal.Console;
import dev.starling.platform.Daemons;
import dev.starling.platform.Platform;
import dev.starling.platform.UnsupportedPlatformException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.lang3.math.NumberUtils;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Entry point and root command of the {@code starling} CLI. */
@Command(
    name = "starling",
    header = "Asynchronous gossip learning: learners that train together without a server.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "STARLING_JAVA_OPTS passes options to Java, such as -Xmx4g. STARLING_CLASSPATH"
          + " adds your own models and algorithms (class:NAME) to the class path.",
      "",
      "Get started with: starling train"
    })
public final class Starling implements Runnable {
  private static final String LOG_STACK = "starling.log.stack";
  private static final String LOG_CLEAR = "starling.log.clear";
  private static final int HELP_COLUMNS = 100;

  /** These commands start a shared media driver, or read /proc. */
  private static final Set<String> LINUX_ONLY = Set.of("node", "local", "member", "bench");

  /** These commands start an actor system soon. */
  private static final Set<String> WITH_AKKA = Set.of("train", "node", "local");

  private final Console console;
  private final Interruption interruption;

  @Option(
      names = "--debug",
      scope = ScopeType.INHERIT,
      description = "Prints the stack trace of an error.")
  private boolean debug;

  @Option(
      names = "--verbose",
      scope = ScopeType.INHERIT,
      description = "Prints more log messages and a more detailed summary.")
  private boolean verbose;

  private Starling(Console console, Interruption interruption) {
    this.interruption = interruption;
    this.console = console;
  }

  /** Runs one command and always exits the JVM afterwards. */
  public static void main(String[] args) {
    DnsCache.shorten();
    if (args.length > 0 && WITH_AKKA.contains(args[0]) && !List.of(args).contains("--dry-run")) {
      // Searches all jars while the options are parsed. The library caches the result.
      Daemons.start("akka-defaults", ConfigFactory::defaultReference);
    }
    PrintStream out = utf8(FileDescriptor.out);
    PrintStream err = utf8(FileDescriptor.err);
    Interruption interruption =
        new Interruption(() -> Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number()));
    int code = ExitCode.FAILED.number();
    FullHeap heap = FullHeap.watched();
    try {
      Signals.bringTo(interruption);
      if (args.length == 4 && args[0].equals(CommandServer.NAME)) {
        CommandServer.serve(args, err, interruption);
      } else {
        Console console =
            Console.of(out, err, CommandLine.Help.Ansi.AUTO::enabled, StandardOutput.takesErrors());
        code = run(args, console, interruption);
      }
    } catch (Throwable fault) {
      code = OneLineErrors.report(fault, new PrintWriter(err, true, StandardCharsets.UTF_8), false);
    } finally {
      out.flush();
      err.flush();
      // Library threads left running after a failure must not keep the JVM alive.
      System.exit(heap.leave(code));
    }
  }

  /**
   * Runs one command in the calling JVM, without exiting it.
   *
   * @param out receives the results
   * @param err receives all other output
   * @return the exit code
   */
  public static int run(String[] args, PrintStream out, PrintStream err) {
    return run(args, new Console(out, err, 0), Interruption.none());
  }

  static int run(String[] args, Console console, Interruption interruption) {
    Set<String> words =
        args.length > 0 && Subcommands.STANDALONE.contains(args[0])
            ? Set.of(args[0])
            : new HashSet<>(Arrays.asList(args));
    return commandLine(console, interruption, words).execute(args);
  }

  static CommandLine commandLine(Console console, Interruption interruption, Set<String> words) {
    Starling root = new Starling(console, interruption);
    CommandLine starling = new CommandLine(root);
    Subcommands.addStandardOptions(starling);
    starling.addSubcommand(new HelpCommand());
    Subcommands subcommands = new Subcommands(console, interruption);
    subcommands.addTo(starling, words);
    OneLineErrors errors = new OneLineErrors(subcommands);
    starling.setOut(new PrintWriter(console.result(), true, StandardCharsets.UTF_8));
    starling.setErr(new PrintWriter(console.people(), true, StandardCharsets.UTF_8));
    starling.setCaseInsensitiveEnumValuesAllowed(true);
    starling.setParameterExceptionHandler(errors);
    starling.setExecutionExceptionHandler(errors);
    starling.setExecutionStrategy(parsed -> root.execute(parsed));
    starling.setUsageHelpWidth(HELP_COLUMNS);
    listExitCodes(starling);
    starling.getSubcommands().values().forEach(Starling::listExitCodes);
    return starling;
  }

  private static void listExitCodes(CommandLine command) {
    command
        .getCommandSpec()
        .usageMessage()
        .exitCodeListHeading("%nExit codes:%n")
        .exitCodeList(ExitCode.list());
  }

  private int execute(CommandLine.ParseResult parsed) {
    // Read by the logging configuration, which is loaded with the first logger.
    LogLevels.ofCommand(verbose);
    System.setProperty(LOG_STACK, debug ? "full" : "none");
    System.setProperty(LOG_CLEAR, console.isTerminal() ? "\r\u001b[K" : "");
    Integer afterHelp = CommandLine.executeHelpRequest(parsed);
    if (afterHelp != null) {
      return afterHelp;
    }
    if (parsed.hasSubcommand()) {
      requirePlatform(parsed.subcommand().commandSpec());
      TrustOption.apply(parsed.subcommand());
    }
    // Reading the configuration imports an algorithm, before the run's own limit is known.
    String limit =
        parsed.hasSubcommand()
            ? String.valueOf(parsed.subcommand().<Object>matchedOptionValue("--seconds", ""))
            : "";
    try (PythonTimeout _ =
        new PythonTimeout(NumberUtils.toDouble(limit), interruption, console::warn)) {
      return new CommandLine.RunLast().execute(parsed);
    }
  }

  private static void requirePlatform(CommandSpec command) {
    try {
      if (LINUX_ONLY.contains(command.name())) {
        Platform.current().requireLinux(command.qualifiedName());
      }
    } catch (UnsupportedPlatformException refused) {
      throw new CommandLine.ExecutionException(
          command.commandLine(), refused.getMessage(), refused);
    }
  }

  /** Prints the usage help; called when no subcommand is given. */
  @Override
  public void run() {
    commandLine(console, Interruption.none(), Set.of()).usage(console.result());
  }

  boolean isDebug() {
    return debug;
  }

  /** Always encodes as UTF-8, because a bare container's locale cannot encode λ. */
  private static PrintStream utf8(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }
}

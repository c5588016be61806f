package dev.starling.ops.command;

import dev.starling.config.AlgorithmKeys;
import dev.starling.ops.launch.VersionLines;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.text.AlgorithmsText;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code starling algorithms}: lists the training algorithms and their settings. */
@Command(
    name = "algorithms",
    header = "Lists the algorithms by which learners learn from each other.",
    description = {
      "",
      "For each: when learners mix, what one of them sends per update, what it needs of the graph,"
          + " its source, and its settings with their defaults. 'starling train --algorithm NAME'"
          + " trains with it. draco, fresh-gradient, stardust and buffered are our own rules, not"
          + " implementations of papers.",
      ""
    },
    mixinStandardHelpOptions = true,
    versionProvider = VersionLines.class,
    footer = {
      "",
      "Examples:",
      "  starling algorithms",
      "  starling algorithms diloco",
      "  starling train --algorithm dsgd --topology exponential"
    })
public final class AlgorithmsCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Shows only this algorithm, which may be class:NAME.")
  private String name;

  public AlgorithmsCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    console
        .result()
        .print(
            name == null
                ? AlgorithmsText.list()
                : AlgorithmsText.table(List.of(AlgorithmKeys.lookUp(name))));
    return ExitCode.OK.number();
  }
}

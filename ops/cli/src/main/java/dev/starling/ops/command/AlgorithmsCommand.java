package dev.starling.ops.command;

import dev.starling.config.AlgorithmKeys;
import dev.starling.ops.text.AlgorithmsText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code starling algorithms}: lists the training algorithms and their settings. */
@Command(
    name = "algorithms",
    header = "Lists the training algorithms and their settings.",
    description = {
      "",
      "Shows for each algorithm when learners mix their models, what a learner sends"
          + " per update, the requirements on the topology, the paper, the deviations from it, and the settings with"
          + " their defaults. Select one with 'starling train --algorithm NAME'. draco,"
          + " fresh-gradient, stardust and buffered are Starling's own algorithms, not"
          + " implementations of papers.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  starling algorithms",
      "  starling algorithms diloco",
      "  starling train --algorithm dsgd --topology exponential"
    })
public final class AlgorithmsCommand extends BaseCommand implements Runnable {

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Shows only this algorithm, which may be class:NAME or python:FILE.py:CLASS.")
  private String name;

  @Override
  public void run() {
    console.print(
        name == null
            ? AlgorithmsText.list()
            : AlgorithmsText.table(List.of(AlgorithmKeys.lookUp(name))));
  }
}

package dev.starling.ops.command;

import dev.starling.ops.bench.BenchRun;
import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.RunLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code starling bench}: benchmarks Starling on this machine against upper bounds and baselines.
 */
@Command(
    name = "bench",
    header = "Benchmarks Starling on this machine against baselines.",
    description = {
      "",
      "The variants of a benchmark are measured in alternation (A B A B …). The main"
          + " result is their ratio, as the median and range over the rounds; absolute"
          + " figures depend on the machine's load. 'starling bench list' lists the"
          + " benchmarks.",
      "",
      "'scaling' measures how many times longer one learner on one core needs for the test loss"
          + " of two cores, two JVMs, two machines (with root) and PyTorch (if installed).",
      ""
    },
    footer = {"", "Examples:", "  starling bench", "  starling bench growth --rounds 9"})
public final class BenchCommand extends BaseCommand implements Callable<Integer> {
  private static final String LIST = "list";

  @Parameters(
      paramLabel = "NAME",
      arity = "0..*",
      description = "Benchmarks to run, or 'list'. Default: all but lan, scaling and transfer-lan")
  private List<String> names;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Measurements per variant, excluding warm-up. Default: 5; for lan, 3 seeds; for"
              + " scaling, 1 seed")
  private Integer rounds;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description =
          "Duration of one measurement in seconds. Default: 1; for transfer-lan, 1.5; for lan, a"
              + " time limit of 120; for scaling, 12")
  private Double seconds;

  @Option(
      names = "--case",
      paramLabel = "TEXT",
      description = "Measures only the cases whose name contains TEXT, such as '100 Mbit/s'.")
  private String cases = "";

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Output directory for bench.txt, bench.csv and bench.svg. Default:" + " ${DEFAULT-VALUE}",
      defaultValue = "bench")
  private Path out;

  @Override
  public Integer call() throws IOException {
    if (names != null && names.equals(List.of(LIST))) {
      console.print(BenchRun.list());
      return ExitCode.OK.number();
    }
    try (RunLock held = RunLock.claim(RunDirectory.at(out))) {
      BenchRun.run(
          names == null ? List.of() : names,
          cases,
          Optional.ofNullable(rounds),
          Optional.ofNullable(seconds),
          out,
          console.result());
    }
    console.people().println("results     " + out);
    return ExitCode.OK.number();
  }
}

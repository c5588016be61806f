package dev.starling.ops.bench.process;

import dev.starling.params.KernelSet;
import dev.starling.params.OpenBlas;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * Starts PyTorch baseline scripts in child processes. A script greets with its version of PyTorch,
 * reads one duration in seconds per line, and replies to each with a measurement.
 */
public final class TorchScript {
  /**
   * Environment variable that selects the interpreter. If unset, the first of {@link #PYTHONS} that
   * has PyTorch is used.
   */
  private static final String PYTHON = "STARLING_PYTHON";

  private static final List<String> PYTHONS = List.of("python3", "/usr/bin/python3");
  private static final String RESOURCES = "/dev/starling/ops/bench/";

  private TorchScript() {}

  /**
   * Starts concurrent processes of a script, which is a resource of the parent package.
   *
   * @param arguments of each process, by rank
   * @param prefixes the words before the interpreter in the command of each process
   * @return empty, after a notice on standard error, if no Python has PyTorch
   */
  public static Optional<ChildGroup> start(
      String script,
      int ranks,
      IntFunction<List<?>> arguments,
      IntFunction<List<String>> prefixes) {
    String text = text(script);
    String chosen = System.getenv(PYTHON);
    for (String python : chosen == null ? PYTHONS : List.of(chosen)) {
      try {
        return Optional.of(
            ChildGroup.start(
                ranks,
                rank -> launch(prefixes.apply(rank), python, text, arguments.apply(rank)),
                child -> child.handle().destroy()));
      } catch (UncheckedIOException | IllegalStateException noPythonWithTorch) {
        // The next interpreter may have it.
      }
    }
    System.err.println(
        "SKIPPED: the PyTorch baseline, because no Python on this machine can import"
            + " torch. Install it (Debian: python3-torch and libopenblas0-pthread), or set a"
            + " Python that has it in "
            + PYTHON
            + ".");
    return Optional.empty();
  }

  private static ChildProcess launch(
      List<String> prefix, String python, String text, List<?> arguments) {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of(python, "-c", text));
    arguments.forEach(argument -> command.add(argument.toString()));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(Map.of("OMP_NUM_THREADS", "1", "OPENBLAS_NUM_THREADS", "1"));
    // A PyTorch that is built on an old OpenBLAS would take slow kernels on a new processor.
    KernelSet.named(OpenBlas.kernels())
        .ifPresent(set -> builder.environment().put(OpenBlas.VARIABLE, set.coreName()));
    builder.redirectError(ProcessBuilder.Redirect.DISCARD);
    return new ChildProcess("PyTorch", builder, null);
  }

  /** Returns the source of a script that is a resource of the parent package. */
  public static String text(String script) {
    return Uncheck.get(() ->
        IOUtils.toString(
            TorchScript.class.getResource(RESOURCES + script), StandardCharsets.UTF_8));
  }
}

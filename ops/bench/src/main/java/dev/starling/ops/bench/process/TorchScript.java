package dev.starling.ops.bench.process;

import dev.starling.params.KernelSet;
import dev.starling.params.OpenBlas;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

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
   * Starts one concurrent process per argument list. The script is a resource of the parent
   * package.
   *
   * @return empty, after a notice on standard error, if no Python has PyTorch
   */
  public static List<ChildProcess> start(String script, List<List<String>> arguments) {
    return start(script, arguments, index -> List.of());
  }

  /**
   * Starts processes like {@link #start(String, List)}.
   *
   * @param prefixes the words before the interpreter in the command of each process
   */
  public static List<ChildProcess> start(
      String script, List<List<String>> arguments, IntFunction<List<String>> prefixes) {
    String chosen = System.getenv(PYTHON);
    for (String python : chosen == null ? PYTHONS : List.of(chosen)) {
      Optional<List<ChildProcess>> started = start(python, script, arguments, prefixes);
      if (started.isPresent()) {
        return started.get();
      }
    }
    System.err.println(
        "SKIPPED: the PyTorch baseline, because no Python on this machine can import"
            + " torch. Install it (Debian: python3-torch and libopenblas0-pthread), or set a"
            + " Python that has it in "
            + PYTHON
            + ".");
    return List.of();
  }

  private static Optional<List<ChildProcess>> start(
      String python,
      String script,
      List<List<String>> arguments,
      IntFunction<List<String>> prefixes) {
    List<ChildProcess> started = new ArrayList<>();
    try {
      for (List<String> each : arguments) {
        started.add(
            new ChildProcess(
                "PyTorch",
                launch(prefixes.apply(started.size()), python, text(script), each),
                null));
      }
      started.forEach(ChildProcess::greeting);
      return Optional.of(started);
    } catch (IOException | UncheckedIOException | IllegalStateException noPythonWithTorch) {
      // The caller tries the next interpreter.
    }
    started.forEach(each -> each.handle().destroy());
    return Optional.empty();
  }

  private static Process launch(
      List<String> prefix, String python, String text, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of(python, "-c", text));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(Map.of("OMP_NUM_THREADS", "1", "OPENBLAS_NUM_THREADS", "1"));
    // A PyTorch that is built on an old OpenBLAS would take slow kernels on a new processor.
    KernelSet.named(OpenBlas.kernels())
        .ifPresent(set -> builder.environment().put(OpenBlas.VARIABLE, set.coreName()));
    builder.redirectError(ProcessBuilder.Redirect.DISCARD);
    return builder.start();
  }

  private static String text(String script) {
    try (InputStream in = TorchScript.class.getResourceAsStream(RESOURCES + script)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }
}

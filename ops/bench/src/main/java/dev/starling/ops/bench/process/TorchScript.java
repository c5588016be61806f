package dev.starling.ops.bench.process;

import dev.starling.ops.bench.child.Orders;
import dev.starling.params.KernelSet;
import dev.starling.params.OpenBlas;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * A PyTorch baseline script in a child process. The script reads one duration in seconds per line
 * and replies to each with a measurement. Requires a Python with PyTorch. Used by one thread.
 */
public final class TorchScript implements AutoCloseable {
  /**
   * Environment variable that selects the interpreter. If unset, the first of {@link #PYTHONS} that
   * has PyTorch is used.
   */
  private static final String PYTHON = "STARLING_PYTHON";

  private static final List<String> PYTHONS = List.of("python3", "/usr/bin/python3");
  private static final String RESOURCES = "/dev/starling/ops/bench/";
  private static final String READY = "ready ";
  private static final long MAX_END_SECONDS = 5;

  private final Process process;
  private final BufferedReader answers;
  private String version = "PyTorch";

  private TorchScript(Process process) {
    this.process = process;
    answers = process.inputReader(StandardCharsets.UTF_8);
  }

  /**
   * Starts one concurrent process per argument list. The script is a resource of the parent
   * package.
   *
   * @return empty, after a notice on standard error, if no Python has PyTorch
   */
  public static List<TorchScript> start(String script, List<List<String>> arguments) {
    return start(script, arguments, index -> List.of());
  }

  /**
   * Starts processes like {@link #start(String, List)}.
   *
   * @param prefixes the words before the interpreter in the command of each process
   */
  public static List<TorchScript> start(
      String script, List<List<String>> arguments, IntFunction<List<String>> prefixes) {
    String chosen = System.getenv(PYTHON);
    for (String python : chosen == null ? PYTHONS : List.of(chosen)) {
      Optional<List<TorchScript>> started = start(python, script, arguments, prefixes);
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

  private static Optional<List<TorchScript>> start(
      String python,
      String script,
      List<List<String>> arguments,
      IntFunction<List<String>> prefixes) {
    List<TorchScript> started = new ArrayList<>();
    try {
      for (List<String> each : arguments) {
        started.add(
            new TorchScript(launch(prefixes.apply(started.size()), python, text(script), each)));
      }
      boolean areReady = true;
      for (TorchScript each : started) {
        areReady = areReady && each.awaitReady();
      }
      if (areReady) {
        return Optional.of(started);
      }
    } catch (IOException noSuchPython) {
      // The caller tries the next interpreter.
    }
    started.forEach(each -> each.process.destroy());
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

  /**
   * Returns the next line that begins with {@link Orders#ANSWER}, without that prefix, or null at
   * EOF. Other lines are skipped, because the Gloo of PyTorch 2.10 logs to standard output.
   */
  static String nextReply(BufferedReader lines) throws IOException {
    String line = lines.readLine();
    while (line != null && !line.startsWith(Orders.ANSWER)) {
      line = lines.readLine();
    }
    return line == null ? null : line.substring(Orders.ANSWER.length());
  }

  private boolean awaitReady() throws IOException {
    String ready = nextReply(answers);
    if (ready == null || !ready.startsWith(READY)) {
      return false;
    }
    version = ready.substring(READY.length());
    return true;
  }

  /** Returns the text with which the script reported that it is ready. */
  public String version() {
    return version;
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Tells the script to run for {@code seconds}; {@link #answer()} reads the measurement. */
  public void tell(double seconds) {
    try {
      process.getOutputStream().write((seconds + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
    } catch (IOException fault) {
      throw new UncheckedIOException(
          version + " does not accept commands: " + fault.getMessage(), fault);
    }
  }

  public double answer() {
    try {
      String answer = nextReply(answers);
      if (answer == null) {
        throw new IllegalStateException(version + " exited before it responded");
      }
      return Double.parseDouble(answer);
    } catch (IOException fault) {
      throw new UncheckedIOException(version + " does not respond: " + fault.getMessage(), fault);
    }
  }

  /** Stops the process by closing its standard input, and kills it after a timeout. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      if (!process.waitFor(MAX_END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (IOException gone) {
      process.destroyForcibly();
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}

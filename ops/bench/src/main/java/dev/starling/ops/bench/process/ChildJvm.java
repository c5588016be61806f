package dev.starling.ops.bench.process;

import dev.starling.params.OpenBlas;
import dev.starling.platform.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts child JVMs with the same Java installation and flags as the measuring JVM. */
public final class ChildJvm {
  private static final String MOST_HEAP = "-Xmx1g";

  private ChildJvm() {}

  /** Starts {@code main} with this JVM's class path. */
  public static ChildProcess start(Class<?> main, List<String> arguments) {
    return start(main.getName(), System.getProperty("java.class.path"), arguments);
  }

  /** Starts {@code main} on {@code host}, with this JVM's class path. */
  public static ChildProcess start(Host host, Class<?> main, List<String> arguments) {
    return start(host.prefix(), main.getName(), System.getProperty("java.class.path"), arguments);
  }

  /** Starts {@code main} with the given class path. */
  public static ChildProcess start(String main, String classPath, List<String> arguments) {
    return start(List.of(), main, classPath, arguments);
  }

  private static ChildProcess start(
      List<String> prefix, String main, String classPath, List<String> arguments) {
    try {
      Path log = TemporaryFiles.file("starling-bench-", ".log");
      ProcessBuilder builder = builder(main, classPath, arguments).redirectError(log.toFile());
      builder.command().addAll(0, prefix);
      return new ChildProcess(main, builder.start(), log);
    } catch (IOException fault) {
      throw new UncheckedIOException(main + " cannot be started: " + fault.getMessage(), fault);
    }
  }

  private static ProcessBuilder builder(String main, String classPath, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Platform.javaCommand());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> !flag.matches("-(Xm[sx]|agentlib).*"))
        .forEach(command::add);
    command.addAll(List.of(MOST_HEAP, "-cp", classPath, main));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    // A contender that uses ND4J directly must compute with the same kernels as Starling.
    builder.environment().put(OpenBlas.VARIABLE, OpenBlas.kernels());
    return builder;
  }

  /** Starts {@code main} with this JVM's standard error, so that the user sees its errors. */
  public static ChildProcess startWithInheritedErrors(Class<?> main, List<String> arguments) {
    try {
      ProcessBuilder builder =
          builder(main.getName(), System.getProperty("java.class.path"), arguments)
              .redirectError(ProcessBuilder.Redirect.INHERIT);
      return new ChildProcess(main.getName(), builder.start(), null);
    } catch (IOException fault) {
      throw new UncheckedIOException(main + " cannot be started: " + fault.getMessage(), fault);
    }
  }
}

package dev.starling.ops.bench.process;

import dev.starling.cluster.tls.Token;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.params.OpenBlas;
import dev.starling.platform.Platform;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Starts child JVMs with the same Java installation and flags as the measuring JVM. */
public final class ChildJvm {
  private static final String MOST_HEAP = "-Xmx1g";
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  /** A benchmark's nodes admit each other, and nobody who has the user's token. */
  private static final Token TOKEN = Token.random();

  private ChildJvm() {}

  /**
   * Starts {@code main} with this JVM's class path.
   *
   * @param prefix the words that precede the command, as from {@link Host#prefix}
   */
  public static ChildProcess start(List<String> prefix, Class<?> main, Object... arguments) {
    return logged(main.getName(), builder(prefix, CLASS_PATH, main.getName(), arguments));
  }

  /** Starts {@code main} with this JVM's standard error, so that the user sees its errors. */
  public static ChildProcess startWithInheritedErrors(Class<?> main, Object... arguments) {
    ProcessBuilder builder = builder(List.of(), CLASS_PATH, main.getName(), arguments);
    return new ChildProcess(
        main.getName(), builder.redirectError(ProcessBuilder.Redirect.INHERIT), null);
  }

  /**
   * Starts JVMs of a baseline (peer). Only the Maven profile {@code bench} builds the baselines,
   * into a folder next to {@code starling-ops.jar} that is not on this JVM's class path.
   *
   * @param name the baseline's name, for the notice
   * @param arguments of each JVM, by index
   * @return empty, after a notice on standard error, if the baselines have not been built
   */
  public static Optional<Contender> startPeers(
      String name, String main, int count, IntFunction<Object[]> arguments) {
    Optional<Path> jar = besideJar("peers/starling-ops-peers.jar").filter(Files::exists);
    if (jar.isEmpty()) {
      System.err.printf(
          "SKIPPED: the peers on the JVM (%s) have not been built: mvn -P bench -DskipTests package%n",
          name);
      return Optional.empty();
    }
    String classPath = jar.get() + File.pathSeparator + CLASS_PATH;
    ChildGroup peers =
        ChildGroup.start(
            count, i -> logged(main, builder(List.of(), classPath, main, arguments.apply(i))));
    return Optional.of(peers.as(name, i -> "go peer "));
  }

  /**
   * Prepares a command of Starling, with its errors in its output. Uses the installation's start
   * script if there is one, otherwise this JVM's flags and class path.
   */
  public static ProcessBuilder starling(List<String> prefix, List<String> arguments) {
    List<String> command = new ArrayList<>(prefix);
    Optional<Path> script = besideJar("../bin/starling").filter(Files::isExecutable);
    if (script.isPresent()) {
      command.add(script.get().toString());
    } else {
      command.add(Platform.javaCommand());
      command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
      command.addAll(List.of("-cp", CLASS_PATH, "dev.starling.ops.Starling"));
    }
    command.addAll(arguments);
    return withToken(command).redirectErrorStream(true);
  }

  private static ProcessBuilder withToken(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put(Token.VARIABLE, TOKEN.reveal());
    return builder;
  }

  private static ChildProcess logged(String main, ProcessBuilder builder) {
    Path log = TemporaryFiles.file("starling-bench-", ".log");
    return new ChildProcess(main, builder.redirectError(log.toFile()), log);
  }

  private static ProcessBuilder builder(
      List<String> prefix, String classPath, String main, Object[] arguments) {
    List<String> command = new ArrayList<>(prefix);
    command.add(Platform.javaCommand());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> !flag.matches("-(Xm[sx]|agentlib).*"))
        .forEach(command::add);
    command.addAll(List.of(MOST_HEAP, "-cp", classPath, main));
    Stream.of(arguments).map(String::valueOf).forEach(command::add);
    ProcessBuilder builder = withToken(command);
    // A contender that uses ND4J directly must compute with the same kernels as Starling.
    builder.environment().put(OpenBlas.VARIABLE, OpenBlas.kernels());
    return builder;
  }

  /**
   * Resolves {@code path} against the directory of {@code starling-ops.jar}.
   *
   * @return empty if the jar is not on the class path, as in unit tests
   */
  private static Optional<Path> besideJar(String path) {
    return Arrays.stream(CLASS_PATH.split(File.pathSeparator, -1))
        .map(Path::of)
        .filter(entry -> entry.endsWith("starling-ops.jar"))
        .findFirst()
        .map(jar -> jar.toAbsolutePath().resolveSibling(path).normalize());
  }
}

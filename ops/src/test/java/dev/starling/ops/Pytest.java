package dev.starling.ops;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs Python in ops/python.
 *
 * @param python the interpreter
 * @param folder a directory for its output
 */
record Pytest(String python, Path folder) {
  /** An interpreter with a current PyTorch and the frameworks; empty if there is none. */
  static final String CURRENT = System.getenv().getOrDefault("STARLING_TEST_PYTHON", "");

  private static final long TIMEOUT_MINUTES = 35;

  Installation.Answer test(String name, List<String> selection)
      throws IOException, InterruptedException {
    Path report = Path.of("target/pytest-reports/TEST-" + name + ".xml").toAbsolutePath();
    Stream<String> options =
        Stream.of("-m", "pytest", "-q", "-rfEs", "-p", "no:cacheprovider", "--junitxml=" + report);
    return run(Stream.concat(options, selection.stream()).toList());
  }

  Installation.Answer run(List<String> arguments) throws IOException, InterruptedException {
    Path output = folder.resolve("output.txt");
    List<String> command = Stream.concat(Stream.of(python, "-B"), arguments.stream()).toList();
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(Path.of("python").toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().remove("STARLING_HOME");
    builder.environment().put("STARLING_JAVA_OPTS", StarlingJvm.SHORT_LIVED_OPTIONS);
    // LightGBM ignores OMP_NUM_THREADS and asks joblib. Its threads spin while they wait.
    builder.environment().put("LOKY_MAX_CPU_COUNT", "1");
    Process process = builder.start();
    process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
    return new Installation.Answer(process.destroyForcibly().waitFor(), Files.readString(output));
  }
}

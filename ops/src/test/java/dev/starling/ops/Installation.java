package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bytedeco.javacpp.Loader;

/** The archive as a user unpacks it, in a folder whose name has a space; it uses only Java. */
public final class Installation {
  private final Path folder;
  private final Path home;

  private Installation(Path folder, Path home) {
    this.folder = folder;
    this.home = home;
  }

  /** Exit code, and all that it printed. */
  public record Answer(int code, String text) {}

  /** Unpacks what {@code mvn package} made into a folder that is deleted by its owner. */
  public static Installation in(Path folder) throws IOException, InterruptedException {
    return in(folder, Loader.getPlatform());
  }

  /** Unpacks the archive for a platform, such as {@code linux-arm64}. */
  static Installation in(Path folder, String platform) throws IOException, InterruptedException {
    Path place = Files.createDirectory(folder.resolve("a place"));
    Answer answer =
        run(
            folder,
            Map.of(),
            60,
            List.of("tar", "-xzf", archive(platform).toString(), "-C", place.toString()));
    assertThat(answer.code()).as(answer.text()).isZero();
    try (Stream<Path> entries = Files.list(place)) {
      return new Installation(folder, entries.findFirst().orElseThrow());
    }
  }

  /**
   * Returns a stand-in that has only the command, which starts a {@link StarlingJvm}. It spares
   * tests of other things than the archive its unpacking and a class data archive of their own.
   */
  public static Installation ofBuild(Path folder) throws IOException {
    StarlingJvm.writeLauncher(folder, "-Djava.awt.headless=true");
    return new Installation(folder, folder);
  }

  static Path archive(String platform) throws IOException {
    try (Stream<Path> files = Files.list(Path.of("target"))) {
      List<Path> archives =
          files.filter(file -> file.toString().endsWith("-" + platform + ".tar.gz")).toList();
      assertThat(archives)
          .as("archives for %s in target, made by mvn package", platform)
          .hasSize(1);
      return archives.get(0).toAbsolutePath();
    }
  }

  public Path home() {
    return home;
  }

  public Path command() {
    return home.resolve("bin/starling");
  }

  public Answer starling(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(command().toString());
    command.addAll(Arrays.asList(arguments));
    return run(Map.of(), 120, command);
  }

  /** Runs a program beside the installation, which may start this one. */
  public Answer run(Map<String, String> environment, long timeoutSeconds, List<String> command)
      throws IOException, InterruptedException {
    return run(folder, environment, timeoutSeconds, command);
  }

  private static Answer run(
      Path folder, Map<String, String> environment, long timeoutSeconds, List<String> command)
      throws IOException, InterruptedException {
    Path said = Files.createTempFile(folder, "said", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile());
    // The Java that runs the build, without what the build gives to it.
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().remove("STARLING_CLASSPATH");
    builder.environment().putAll(environment);
    Process process = builder.start();
    if (!process.waitFor(timeoutSeconds, TimeUnit.SECONDS)) {
      // By a signal that a script can answer: it ends what it has started.
      process.destroy();
      process.waitFor(10, TimeUnit.SECONDS);
      process.destroyForcibly().waitFor();
      throw new AssertionError(command + " took too long: " + Files.readString(said));
    }
    return new Answer(process.exitValue(), Files.readString(said, StandardCharsets.UTF_8));
  }
}

package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the project that the manual shows, with nothing of Starling but what {@code mvn install}
 * would install. That lies in a repository of its own, whose other libraries are those of the user.
 */
@Tag("system")
@Tag("concurrent")
class ExampleProjectIT {
  private static final long TIMEOUT_SECONDS = 300;
  private static final String VERSION = "0.9.0-SNAPSHOT";

  @TempDir private Path folder;

  @Test
  void shouldTrainAndPredictInAMavenProjectOfItsOwn() throws IOException, InterruptedException {
    assertTrainsAndPredicts("starling-api");
  }

  @Test
  @Tag("long")
  void shouldDoSoWithAllOfStarlingAsItsDependency() throws IOException, InterruptedException {
    assertTrainsAndPredicts("starling-ops");
  }

  private void assertTrainsAndPredicts(String artifact) throws IOException, InterruptedException {
    ManualPage page = ManualPage.named("extending").section("In a Java program");
    Path project = Files.createDirectories(folder.resolve("sums"));
    Path source = Files.createDirectories(project.resolve("src/main/java"));
    Files.writeString(
        project.resolve("pom.xml"), page.blocks("xml").get(0).replace("starling-api", artifact));
    String program = page.blocks("java").get(0);
    Files.writeString(source.resolve("Sums.java"), program);

    Path said = folder.resolve("said.txt");
    List<String> command = new ArrayList<>(command(page));
    command.addAll(1, List.of("--batch-mode", "-Dmaven.repo.local=" + repository()));
    ProcessBuilder maven =
        new ProcessBuilder(command)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile());
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    maven
        .environment()
        .merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (its, ours) -> its + " " + ours);
    Process build = maven.start();
    boolean hasEnded = build.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    build.destroyForcibly().waitFor();
    String text = Files.readString(said, StandardCharsets.UTF_8);
    assertThat(hasEnded).as(text).isTrue();
    assertThat(build.exitValue()).as(text).isZero();
    assertThat(text).contains("15 and 16 are large");
  }

  /** Returns the command as the manual page gives it. */
  private static List<String> command(ManualPage page) {
    return page.blocks("").stream()
        .filter(block -> block.contains("exec-maven-plugin"))
        .map(block -> ShellLine.words(block.strip().replaceAll("\\\\\\n *", "")))
        .findFirst()
        .orElseThrow();
  }

  private Path repository() throws IOException {
    Path home = Path.of(System.getProperty("user.home"), ".m2", "repository");
    Path users = Path.of(System.getProperty("localRepository", home.toString()));
    // Not in the folder that is deleted: the links lead out of it.
    Path own =
        Files.createTempDirectory(Files.createDirectories(Path.of("target")), "repository")
            .toAbsolutePath();
    linkAll(users, own, "dev");
    Path domain = Files.createDirectory(own.resolve("dev"));
    linkAll(users.resolve("dev"), domain, "starling");
    install(domain.resolve("starling"), "starling", Path.of("../pom.xml"), "pom");
    for (Path module : Modules.directories()) {
      String name = "starling-" + module.getFileName();
      Path built = module.resolve("target");
      Path jar =
          built.resolve(module.endsWith("ops") ? name + ".jar" : name + "-" + VERSION + ".jar");
      install(domain.resolve("starling"), name, module.resolve("pom.xml"), "pom");
      install(domain.resolve("starling"), name, jar, "jar");
    }
    return own;
  }

  private static void linkAll(Path from, Path to, String except) throws IOException {
    if (Files.isDirectory(from)) {
      try (Stream<Path> entries = Files.list(from)) {
        for (Path entry : entries.filter(each -> !each.endsWith(except)).toList()) {
          Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
        }
      }
    }
  }

  private static void install(Path group, String name, Path file, String type) throws IOException {
    Path place = Files.createDirectories(group.resolve(name).resolve(VERSION));
    Files.copy(file, place.resolve(name + "-" + VERSION + "." + type));
  }
}

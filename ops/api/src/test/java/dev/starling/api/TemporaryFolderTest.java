package dev.starling.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class TemporaryFolderTest {
  /** Holds samples until it is ended. */
  static final class Program {
    public static void main(String[] arguments) throws IOException {
      TemporaryFolder folder = TemporaryFolder.create();
      Files.writeString(folder.path().resolve("samples.csv"), "x1,target");
      System.out.println(folder.path());
      System.exit(System.in.read());
    }
  }

  @Test
  void shouldLeaveNoSamplesWhenTheProgramIsToldToEnd() throws IOException, InterruptedException {
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader said = program.inputReader(StandardCharsets.UTF_8)) {
      Path folder = Path.of(said.readLine());
      assertThat(folder.resolve("samples.csv")).exists();

      program.destroy();
      program.waitFor();

      assertThat(folder).doesNotExist();
    } finally {
      program.destroyForcibly();
    }
  }

  @Test
  void shouldLeaveNoSamplesWhenItIsClosed() throws IOException {
    TemporaryFolder folder = TemporaryFolder.create();
    Files.writeString(folder.path().resolve("samples.csv"), "x1,target");
    folder.close();
    assertThat(folder.path()).doesNotExist();
  }
}

package dev.starling.ops.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LocalJvmTest {
  /** A process that waits for its input uses as little of a processor as one that is stopped. */
  @Test
  void shouldKillAProcessThatUsesNoProcessorAndSayWhy() throws Exception {
    Process process = new ProcessBuilder("cat").start();
    try {
      LocalJvm jvm =
          new LocalJvm(
              "jvm-1",
              process,
              Path.of("jvm-1.log"),
              new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));

      for (int second = 1; second < LocalJvm.MAX_STILL_SECONDS; second++) {
        jvm.onSecond();
      }
      assertThat(jvm.isAlive()).isTrue();
      // The start of the process may count as progress.
      while (jvm.isAlive()) {
        jvm.onSecond();
      }

      assertThat(jvm.whenExited().get(60, TimeUnit.SECONDS))
          .isEqualTo(
              "jvm-1 froze, and was killed after 60 s without using a processor: see jvm-1.log");
    } finally {
      process.destroyForcibly();
    }
  }
}

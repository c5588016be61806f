package dev.starling.ops.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes of their own, whose heap of 24 MB fills in one way or another. */
class FullHeapTest {

  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @ParameterizedTest
  @CsvSource({
    "A_THREAD_FINDS_OUT, 4",
    "A_LIBRARY_ENDS_THE_JVM, 4",
    "THE_RUN_FAILS, 4",
    "NOTHING, 1"
  })
  void shouldEndWithALargerHeapNamed(Way way, int code) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx24m",
                "-XX:+UseParallelGC",
                "-cp",
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path")),
                Child.class.getName(),
                way.name())
            .redirectErrorStream(true)
            .start();
    try {
      String told = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertThat(process.waitFor()).as(told).isEqualTo(code);
      assertThat(told.contains("STARLING_JAVA_OPTS=-Xmx100m")).as(told).isEqualTo(code == 4);
    } finally {
      process.destroyForcibly();
    }
  }

  enum Way {
    A_THREAD_FINDS_OUT,
    A_LIBRARY_ENDS_THE_JVM,
    THE_RUN_FAILS,
    NOTHING
  }

  /** Ends as {@link dev.starling.ops.Starling} does. */
  static final class Child {
    private static final List<long[]> KEPT = new ArrayList<>();

    private Child() {}

    public static void main(String[] args) throws InterruptedException {
      FullHeap heap = FullHeap.watched();
      switch (Way.valueOf(args[0])) {
        case A_THREAD_FINDS_OUT -> {
          new Thread(Child::fill).start();
          new CountDownLatch(1).await();
        }
        case A_LIBRARY_ENDS_THE_JVM -> {
          fillUp();
          System.exit(255);
        }
        case THE_RUN_FAILS -> {
          fillUp();
          System.exit(heap.leave(ExitCode.FAILED.number()));
        }
        default -> System.exit(heap.leave(ExitCode.FAILED.number()));
      }
    }

    private static void fill() {
      while (true) {
        KEPT.add(new long[1 << 10]);
      }
    }

    private static void fillUp() {
      try {
        fill();
      } catch (OutOfMemoryError full) {
        // As others leave it; a little is needed to go on.
        KEPT.subList(0, 20).clear();
      }
    }
  }
}

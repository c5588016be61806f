package dev.starling.ops.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class FailureTest {

  @Test
  void shouldTellDataFromUsageFromTheMachine() {
    assertThat(Failure.of(new DataException("x.csv is empty")))
        .isEqualTo(new Failure(ExitCode.DATA, "x.csv is empty"));
    assertThat(Failure.of(new IllegalArgumentException("run.learners must be at least 1")).code())
        .isEqualTo(ExitCode.USAGE);
    assertThat(Failure.of(new UncheckedIOException("cannot write", new IOException("full"))).code())
        .isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(Failure.of(new RunFailedException("the run failed", null)).code())
        .isEqualTo(ExitCode.FAILED);
  }

  @Test
  void shouldLookInsideWhatOtherThreadsThrow() {
    Throwable wrapped = new CompletionException(new DataException("x.csv is empty"));
    assertThat(Failure.of(wrapped).line()).isEqualTo("x.csv is empty");
  }

  @Test
  void shouldBeOneLineAlways() {
    assertThat(Failure.of(new IllegalArgumentException("first\n   second\r\n")).line())
        .isEqualTo("first; second");
  }

  @Test
  void shouldNameTheUnforeseen() {
    Failure failure = Failure.of(new IllegalStateException("lane 3 runs nothing"));
    assertThat(failure.code()).isEqualTo(ExitCode.FAILED);
    assertThat(failure.line()).contains("IllegalStateException: lane 3 runs nothing", "--debug");
    assertThat(Failure.of(new IllegalArgumentException()).code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void shouldNameALargerHeapWhenItIsFull() {
    Failure failure = Failure.of(new OutOfMemoryError("Java heap space"));
    long megabytes = Runtime.getRuntime().maxMemory() >> 20;
    assertThat(failure.code()).isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(failure.line()).contains("STARLING_JAVA_OPTS=-Xmx");
    String named = failure.line().replaceAll(".*-Xmx(\\d+)m.*", "$1");
    assertThat(Long.parseLong(named)).isBetween(2 * megabytes, 4 * megabytes + 101);
  }

  @Test
  void shouldFindAFullHeapBehindWhatItBroke() {
    Throwable lane = new IllegalStateException("lane 0 broke", new OutOfMemoryError("Java heap"));
    Failure failure = Failure.of(new RunFailedException("the run failed: lane 0 broke", lane));
    assertThat(failure.code()).isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(failure.line()).startsWith("out of memory (Java heap)");
  }

  @Test
  void shouldPassOnWhichHeapAnotherNodeNeeds() {
    String line = "the run cannot start: x.csv takes 900 MB …: STARLING_JAVA_OPTS=-Xmx1500m";
    assertThat(
            Failure.of(
                new RunFailedException(
                    line, new OutOfMemoryError("Java heap"), ExitCode.ENVIRONMENT)))
        .isEqualTo(new Failure(ExitCode.ENVIRONMENT, line));
  }

  @Test
  void shouldNotBlameTheHeapForFilesThatCannotBeMapped() {
    IOException unmapped = new IOException("Map failed", new OutOfMemoryError("Map failed"));
    assertThat(Failure.of(unmapped)).isEqualTo(new Failure(ExitCode.ENVIRONMENT, "Map failed"));
  }

  @Test
  void shouldRecognizeATooSmallHeapByItsTypeAndNotByItsAdvice() {
    HeapFullException full = HeapFullException.of("x.csv", 1L << 30, new OutOfMemoryError("heap"));
    String line = "data.source: " + full.getMessage();
    assertThat(Failure.of(new IllegalArgumentException(line, full)))
        .isEqualTo(new Failure(ExitCode.ENVIRONMENT, line));
    assertThat(Failure.of(new DataException("row 3 has the cell STARLING_JAVA_OPTS=-Xmx1g")).code())
        .isEqualTo(ExitCode.DATA);
  }
}

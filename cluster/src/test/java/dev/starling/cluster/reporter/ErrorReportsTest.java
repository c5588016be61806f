package dev.starling.cluster.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.FaultKind;
import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import dev.starling.data.ShareableText;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class ErrorReportsTest {
  private final ErrorReports redacting = new ErrorReports("b", true, NOPLogger.NOP_LOGGER);

  @Test
  void shouldSendOnlyANewReferenceForAnExceptionWithoutAShareableText() {
    assertThat(redacting.ofNode("run", new DataException("secret")))
        .isEqualTo("an error occurred (details: error run#1 in the log of node b)");
    assertThat(redacting.ofLearner("run", 3, new IllegalStateException("secret")))
        .isEqualTo("an error occurred (details: error run#2 in the log of node b)");
  }

  @Test
  void shouldFindTheShareableTextOfAWrappedException() {
    DataException inner = ShareableText.attach(new DataException("secret"), "row %d is bad", 7);
    ShareableText.attachInput(inner, "the table", "unused advice");

    assertThat(redacting.ofNode("run", new CompletionException(new DataException("secret", inner))))
        .isEqualTo("the table: row 7 is bad (details: error run#1 in the log of node b)");
  }

  /** The submitter derives its exit code from that remedy. */
  @Test
  void shouldKeepTheRemedyForAFullHeap() {
    OutOfMemoryError full = new OutOfMemoryError("Java heap space");
    HeapFullException ofData = HeapFullException.of("secret.csv", 1000L << 20, full);

    assertThat(redacting.ofNode("run", ofData))
        .contains("STARLING_JAVA_OPTS=-Xmx1600m")
        .doesNotContain("secret");
    assertThat(redacting.ofNode("run", full)).matches(HeapFullException::isOutOfMemoryMessage);
  }

  @Test
  void shouldSendTheWholeMessageWithoutRedaction() {
    ErrorReports full = new ErrorReports("b", false, NOPLogger.NOP_LOGGER);

    assertThat(full.ofNode("run", new DataException("row 7 is 'x'"))).isEqualTo("row 7 is 'x'");
    assertThat(full.ofLearner("run", 3, new IllegalStateException("x")))
        .isEqualTo("java.lang.IllegalStateException: x");
  }

  @Test
  void shouldClassifyTheFailureOfANodeByItsType() {
    DataException wrapped = new DataException("node a", HeapFullException.of("t.csv", 1, null));
    assertThat(ErrorLine.kindOf(wrapped)).isEqualTo(FaultKind.HEAP);
    assertThat(ErrorLine.kindOf(new OutOfMemoryError("Java heap space"))).isEqualTo(FaultKind.HEAP);
    assertThat(ErrorLine.kindOf(new DataException("t.csv is empty"))).isEqualTo(FaultKind.DATA);
    assertThat(ErrorLine.kindOf(new IllegalStateException())).isEqualTo(FaultKind.OTHER);
  }
}

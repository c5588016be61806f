package dev.starling.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapFullExceptionTest {
  /** 54,000 and 6,000 images of 784 pixels and 10,000 for the test trained with 340 MB, not 300. */
  @Test
  void shouldNameAHeapThatHoldsTheDataAndTheRun() {
    OutOfMemoryError full = new OutOfMemoryError("Java heap space");
    assertThat(HeapFullException.of("digits", 70_000L * 784 * Float.BYTES, full))
        .hasMessage(
            "digits takes 210 MB of memory, more than the Java heap allows: increase the heap with"
                + " STARLING_JAVA_OPTS=-Xmx500m")
        .hasCause(full);
  }
}

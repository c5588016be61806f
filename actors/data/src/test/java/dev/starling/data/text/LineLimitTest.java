package dev.starling.data.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.HeapFullException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class LineLimitTest {
  /** Allows lines of 100 bytes. */
  private static final long HEAP_BYTES = 2_400;

  @Test
  void shouldPassLinesUpToTheLimit() throws IOException {
    String text = ("x".repeat(100) + "\r\n").repeat(3);

    assertThat(limited(text).readAllBytes()).isEqualTo(text.getBytes(UTF_8));
  }

  @Test
  void shouldNameTheLineItsWholeLengthAndTheLimit() {
    assertThatThrownBy(() -> limited("a\r\nb\n" + "x".repeat(1_000_000) + "\nc").readAllBytes())
        .isInstanceOf(HeapFullException.class)
        .hasMessageStartingWith(
            "f: line 3 has 1,000,000 bytes, and the Java heap limits a line to 100: increase");
  }

  @Test
  void shouldRefuseALineWithoutEnd() {
    InputStream endless =
        new InputStream() {
          @Override
          public int read() {
            return 0;
          }

          @Override
          public int read(byte[] buffer, int offset, int length) {
            return length;
          }
        };

    assertThatThrownBy(() -> new LineLimit("f", endless, HEAP_BYTES).readAllBytes())
        .hasMessageStartingWith("f: line 1 is longer than the limit of 128 MB");
  }

  private static InputStream limited(String text) {
    return new LineLimit("f", new ByteArrayInputStream(text.getBytes(UTF_8)), HEAP_BYTES);
  }
}

package dev.starling.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class BytesTest {
  @Test
  void shouldReadATextOfMoreThan64KibibytesAndWhatFollowsIt() {
    String text = "ä".repeat(70_000);
    ByteBuffer in =
        ByteBuffer.wrap(
            Bytes.of(out -> {
              Bytes.writeText(out, text);
              out.writeLong(7);
            }));

    assertThat(Bytes.readText(in)).isEqualTo(text);
    assertThat(in.getLong()).isEqualTo(7);
  }

  @Test
  void shouldRefuseALengthBeyondTheMessageBeforeAllocating() {
    ByteBuffer in = ByteBuffer.wrap(Bytes.of(out -> out.writeInt(Integer.MAX_VALUE)));

    assertThatThrownBy(() -> Bytes.readArray(in)).isInstanceOf(IndexOutOfBoundsException.class);
  }
}

package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.random.RandomStream;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class MessageTest {
  private final Message message =
      new Message()
          .put("größe", new float[] {1, 2, 3, 4, 5, Float.NaN}, 2, 3)
          .put("d", new double[] {Math.PI})
          .put("b", new byte[] {-1, 2, 3})
          .put("s", new short[0])
          .put("i", new int[] {Integer.MIN_VALUE})
          .put("l", new long[] {Long.MAX_VALUE, 1});

  @Test
  void shouldDecodeWhatItHasEncoded() {
    Message decoded = Message.decode(encoded(message));

    assertThat(decoded.names()).containsExactly("größe", "d", "b", "s", "i", "l");
    assertThat(decoded.shape("größe")).containsExactly(2, 3);
    assertThat(decoded.floats("größe")).containsExactly(1, 2, 3, 4, 5, Float.NaN);
    assertThat(decoded.doubles("d")).containsExactly(Math.PI);
    assertThat(decoded.bytes("b")).containsExactly(-1, 2, 3);
    assertThat(decoded.shorts("s")).isEmpty();
    assertThat(decoded.ints("i")).containsExactly(Integer.MIN_VALUE);
    assertThat(decoded.longs("l")).containsExactly(Long.MAX_VALUE, 1);
    assertThat(Message.decode(encoded(new Message())).names()).isEmpty();
  }

  @Test
  void shouldSayWhatIsWrongWithANameATypeOrAShape() {
    assertThatThrownBy(() -> message.ints("x")).hasMessageContaining("no array x");
    assertThatThrownBy(() -> message.ints("d")).hasMessageContaining("type f8, not i4");
    assertThatThrownBy(() -> message.put("d", new int[1])).hasMessageContaining("its own name");
    assertThatThrownBy(() -> message.put("x", new int[5], 2, 3)).hasMessageContaining("[2, 3]");
  }

  @Test
  void shouldDecodeOrRefuseDamagedBytes() {
    for (int seed = 0; seed < 5000; seed++) {
      RandomStream random = RandomStream.named(seed, "message", 0);
      ByteBuffer bytes = encoded(message);
      for (int left = 1 + random.nextInt(3); left > 0; left--) {
        bytes.put(random.nextInt(bytes.limit()), (byte) random.nextInt(256));
      }
      bytes.limit(seed % 5 == 0 ? random.nextInt(bytes.limit()) : bytes.limit());
      try {
        assertThat(4 * Message.decode(bytes).words()).as("seed %d", seed).isEqualTo(bytes.limit());
      } catch (RuntimeException refused) {
        assertThat(refused).as("seed %d", seed).isInstanceOf(IllegalArgumentException.class);
      }
    }
  }

  private static ByteBuffer encoded(Message message) {
    ByteBuffer bytes = ByteBuffer.allocate(4 * message.words());
    message.encode(bytes);
    return bytes.flip();
  }
}

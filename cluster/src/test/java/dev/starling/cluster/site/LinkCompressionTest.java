package dev.starling.cluster.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.starling.site.RunMessage;
import dev.starling.site.SiteCodec;
import java.net.ProtocolException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinkCompressionTest {
  private static final long SEED = 51;

  private final LinkCompression sender = new LinkCompression();
  private final LinkCompression receiver = new LinkCompression();

  @Test
  void shouldRestoreMessagesOfAnyContentUpToTheLimit() throws ProtocolException {
    Random random = new Random(SEED);
    for (int round = 0; round < 300; round++) {
      int limit = LinkCompression.MAX_BYTES;
      byte[] message = new byte[round % 3 == 0 ? limit : random.nextInt(1, limit)];
      if (random.nextBoolean()) {
        random.nextBytes(message);
      }

      assertThat(receiver.decompress(sender.compress(message)))
          .as("seed %d", SEED)
          .isEqualTo(message);
    }
  }

  @Test
  void shouldNotRepeatWhatAnEarlierMessageHad() {
    String runId = "20261120-071500-250Z-9f3c-seed7";
    sender.compress(SiteCodec.encode(new RunMessage.Receipt(runId, 1_000_000, 2048)));
    byte[] next = SiteCodec.encode(new RunMessage.Receipt(runId, 1_200_000, 4096));

    assertThat(sender.compress(next)).hasSizeLessThan(next.length / 3);
  }

  @Test
  void shouldRefuseAMessageThatExpandsBeyondTheLimit() {
    byte[] compressed = sender.compress(new byte[1 << 20]);

    assertThatExceptionOfType(ProtocolException.class)
        .isThrownBy(() -> receiver.decompress(compressed))
        .withMessageContaining("exceeds 4096 bytes");
  }

  @Test
  void shouldRefuseBytesThatAreNotCompressed() {
    assertThatExceptionOfType(ProtocolException.class)
        .isThrownBy(() -> receiver.decompress(new byte[] {1, 2, 3}))
        .withMessageContaining("malformed");
  }
}

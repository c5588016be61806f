package dev.starling.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.esotericsoftware.kryo.io.Output;
import dev.starling.kryo.SampleMessages.Sample;
import dev.starling.random.RandomStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MalformedMessageTest {
  private static final long SEED = 20_260_002;
  private static final int INPUTS = 50_000;

  /** The first free id after those of Kryo, the arrays and lists. */
  private static final int ACTOR_REF_ID = 15;

  private static final int[] EDGES = {0, 1, 0x7F, 0x80, 0xFF};

  private static SampleSystem host;
  private static StarlingKryoSerializer serializer;

  private final RandomStream random = RandomStream.named(SEED, "mutation", 0);

  @BeforeAll
  static void start() {
    host = new SampleSystem();
    serializer = host.serializer();
  }

  @AfterAll
  static void stop() throws Exception {
    host.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "''; no message",
        // Kryo's own: null, a class name, an int, a String.
        "00; a value, and no message",
        "01 00 9e; given by name",
        "02 02 00 00 00; a value, and no message",
        "03 01; a value, and no message",
        "7f; unregistered class ID: 125",
        "ff ff ff ff 0f; unregistered class ID: -3",
        "ff ff ff ff 07; unregistered class ID: 2147483645",
        // A Pong's text, a Vectors' doubles, and the messages of a Lists.
        "Pong 01 ff ff ff ff 07; a length of 2147483646 at 1 bytes or more each, with 0 bytes left",
        "Pong 01 ff ff ff ff 0f; a length of -2",
        "Pong 01 03 61; a length of 2 at 1 bytes or more each, with 1 bytes left",
        "Vectors 01 01 01 81 80 80 01 00; a length of 2097152 at 8 bytes or more each, with 1 bytes left",
        "Lists 10 80 80 80 80 04; a length of 1073741824",
        "Pong 01 01 00; 1 bytes are left over after a",
        "Pong 00; holds null where a java.lang.String belongs",
        "Lists 10 01 03 01 10 00 10 00 10 00; holds a java.lang.String where a",
        "Nested 03 01; type mismatch",
        "Order 00; a value, and no message",
        "Order 03; Invalid ordinal",
        "Order ff ff ff ff 0f; Invalid ordinal",
        "Share 00 00 00 00 00 00 00 40; share must be in [0, 1], was 2.0",
        "Share 00; no message"
      })
  void shouldSayWhatIsWrongWithTheBytes(String hex, String message) throws ClassNotFoundException {
    byte[] bytes = bytes(hex);

    assertThatThrownBy(() -> serializer.fromBinary(bytes))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nobody",
        "bkka://samples/user",
        "akka://others/user",
        "akka://sam\nples/user"
      })
  void shouldRefuseAReferenceThatLeadsNowhere(String path) {
    Output ping = new Output(256);
    ping.writeVarInt(Registry.idOf(SampleMessages.Ping.class) + 2, true);
    // The components travel in the order of their names: count, replyTo.
    ping.writeInt(3);
    ping.writeVarInt(ACTOR_REF_ID + 2, true);
    ping.writeVarInt(path.length() + 1, true);
    ping.writeBytes(path.getBytes(StandardCharsets.UTF_8));

    assertThatThrownBy(() -> serializer.fromBinary(ping.toBytes()))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("a reference of " + path.length());
  }

  @Test
  void shouldRefuseNestingWithoutEnd() {
    assertRefusesEndlessNesting();
  }

  private void assertRefusesEndlessNesting() {
    Output nested = new Output(1_000_000);
    while (nested.position() < 900_000) {
      nested.writeVarInt(Registry.idOf(SampleMessages.Nested.class) + 2, true);
    }
    byte[] bytes = nested.toBytes();

    assertThatThrownBy(() -> serializer.fromBinary(bytes))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("depth");
  }

  @Test
  void shouldGoOnAfterBytesThatItRefused() {
    assertRefusesEndlessNesting();

    Sample message = new SampleMessages.Pong("x");
    assertThat(serializer.fromBinary(serializer.toBinary(message))).isEqualTo(message);
  }

  @Test
  void shouldThrowNothingElseWhateverTheBytesAre() {
    List<byte[]> valid =
        SampleMessages.all(host.receiver(new CompletableFuture<>())).stream()
            .map(serializer::toBinary)
            .toList();
    int refused = 0;
    for (int input = 0; input < INPUTS; input++) {
      byte[] bytes = mutated(valid.get(random.nextInt(valid.size())));
      try {
        assertThat(serializer.fromBinary(bytes)).isInstanceOf(Sample.class);
      } catch (MalformedMessageException e) {
        refused++;
      } catch (Throwable e) {
        throw new AssertionError(
            "seed " + SEED + ", input " + input + ": " + HexFormat.of().formatHex(bytes), e);
      }
    }
    assertThat(refused).as("seed %d", SEED).isBetween(INPUTS / 3, INPUTS - 1);
  }

  /** Cut, grown, or with 1 to 8 bytes changed, half of those to the edges of a byte. */
  private byte[] mutated(byte[] valid) {
    int way = random.nextInt(4);
    if (way == 0) {
      return Arrays.copyOf(valid, random.nextInt(valid.length));
    }
    if (way == 1) {
      byte[] grown = Arrays.copyOf(valid, valid.length + 1 + random.nextInt(16));
      for (int i = valid.length; i < grown.length; i++) {
        grown[i] = changedByte();
      }
      return grown;
    }
    byte[] changed = valid.clone();
    for (int changes = 1 + random.nextInt(8); changes > 0; changes--) {
      changed[random.nextInt(changed.length)] = changedByte();
    }
    return changed;
  }

  private byte changedByte() {
    return (byte)
        (random.nextInt(2) == 0 ? EDGES[random.nextInt(EDGES.length)] : random.nextInt(256));
  }

  /** Parses bytes in hexadecimal, where the name of a sample message stands for its id. */
  private static byte[] bytes(String words) throws ClassNotFoundException {
    Output bytes = new Output(256);
    for (String word : words.split(" ", -1)) {
      if (word.length() > 2) {
        bytes.writeVarInt(
            Registry.idOf(Class.forName(SampleMessages.class.getName() + "$" + word)) + 2, true);
      } else {
        bytes.writeBytes(HexFormat.of().parseHex(word));
      }
    }
    return bytes.toBytes();
  }
}

package dev.starling.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.serialization.SerializationExtension;
import dev.starling.kryo.SampleMessages.Nested;
import dev.starling.kryo.SampleMessages.Order;
import dev.starling.kryo.SampleMessages.Ping;
import dev.starling.kryo.SampleMessages.Pong;
import dev.starling.kryo.SampleMessages.Sample;
import dev.starling.kryo.SampleMessages.Unregistered;
import java.io.NotSerializableException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class StarlingKryoSerializerTest {
  private static final long WAIT_SECONDS = 120;

  private static SampleSystem host;
  private static StarlingKryoSerializer serializer;

  private final CompletableFuture<Pong> received = new CompletableFuture<>();
  private final ActorRef<Pong> receiver = host.receiver(received);

  @BeforeAll
  static void start() {
    host = new SampleSystem();
    serializer = host.serializer();
  }

  @AfterAll
  static void stop() throws Exception {
    host.close();
  }

  @Test
  void shouldBringBackEveryKindOfMessage() {
    for (Sample message : SampleMessages.all(receiver)) {
      assertThat(read(serializer.toBinary(message))).isEqualTo(message);
    }
  }

  @Test
  void shouldCarryMessagesBetweenActors() throws Exception {
    host.system.tell(new Ping("hello", 3, receiver));

    assertThat(received.get(WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo(new Pong("hello 3"));
  }

  @Test
  void shouldBringBackAReferenceThatReachesItsActor() throws Exception {
    Ping copy = (Ping) read(serializer.toBinary(new Ping("", 0, receiver)));

    copy.replyTo().tell(new Pong("arrived"));

    assertThat(received.get(WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo(new Pong("arrived"));
  }

  @Test
  void shouldBeTheSerializerThatAkkaChooses() throws NotSerializableException {
    assertThat(SerializationExtension.get(host.extended()).serializerFor(Pong.class).identifier())
        .isEqualTo(StarlingKryoSerializer.IDENTIFIER);
    assertThat(serializer.includeManifest()).isFalse();
  }

  @Test
  void shouldRefuseToWriteWhatIsNotRegistered() {
    for (Object message : new Object[] {new Unregistered(1), "text", 7, List.of()}) {
      assertThatThrownBy(() -> serializer.toBinary(message))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(message.getClass().getName())
          .hasMessageContaining("starling.kryo.registrations");
    }
    assertThatThrownBy(() -> serializer.toBinary(new Nested(new Unregistered(1))))
        .hasMessageContaining("not registered: " + Unregistered.class.getName());
  }

  @Test
  void shouldRefuseToWriteNull() {
    assertThatThrownBy(() -> serializer.toBinary(new Pong(null)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("component text of record")
        .hasMessageContaining("holds null");
    List<String> names = new ArrayList<>();
    names.add(null);
    assertThatThrownBy(() ->
            serializer.toBinary(new SampleMessages.Lists(names, List.of(), List.of(), List.of())))
        .hasMessageContaining("holds null");
    assertThatThrownBy(() -> serializer.toBinary(null))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldBoundHowDeepMessagesNest() {
    assertThat(read(serializer.toBinary(nested(StarlingKryoSerializer.MAX_DEPTH - 1))))
        .isInstanceOf(Nested.class);
    assertThatThrownBy(() -> serializer.toBinary(nested(StarlingKryoSerializer.MAX_DEPTH)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("depth");
  }

  @Test
  void shouldBoundHowLargeAMessageIs() {
    Pong large = new Pong("x".repeat(StarlingKryoSerializer.MAX_MESSAGE_BYTES));

    assertThatThrownBy(() -> serializer.toBinary(large))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("cannot be written");
  }

  @Test
  void shouldServeManyThreadsAtOnce() throws Exception {
    List<CompletableFuture<Void>> workers = new ArrayList<>();
    for (int worker = 0; worker < 4; worker++) {
      workers.add(
          CompletableFuture.runAsync(
              () -> {
                for (int round = 0; round < 200; round++) {
                  for (Sample message : SampleMessages.all(receiver)) {
                    assertThat(read(serializer.toBinary(message))).isEqualTo(message);
                  }
                }
              },
              Thread.ofPlatform().daemon()::start));
    }
    for (CompletableFuture<Void> worker : workers) {
      worker.get(WAIT_SECONDS, TimeUnit.SECONDS);
    }
  }

  private static Sample nested(int depth) {
    Sample message = Order.STOP;
    for (int i = 0; i < depth; i++) {
      message = new Nested(message);
    }
    return message;
  }

  private static Object read(byte[] bytes) {
    return serializer.fromBinary(bytes);
  }
}

package dev.starling.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.tls.Token;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EarlyConnectionTest {
  @Test
  void shouldBeRepeatedIfNoNodeWasListeningYet() throws IOException {
    HostPort node;
    try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      node = new HostPort("127.0.0.1", closed.getLocalPort());
    }

    assertThat(isRepeated(() -> JoinProbe.require(node, Token.random(), 60_000))).isTrue();
  }

  @Test
  void shouldNotBeRepeatedWhileItRunsOrAfterAnyOtherOutcome() {
    Runnable misfit =
        () -> {
          throw new NodeException("the node runs another build", null);
        };

    assertThat(TrainCommand.wasRefused(new CompletableFuture<>())).isFalse();
    assertThat(isRepeated(() -> {})).isFalse();
    assertThat(isRepeated(misfit)).isFalse();
  }

  private static boolean isRepeated(Runnable attempt) {
    return TrainCommand.wasRefused(CompletableFuture.runAsync(attempt, Runnable::run));
  }
}

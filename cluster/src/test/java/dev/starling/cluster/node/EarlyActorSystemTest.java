package dev.starling.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.NodeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collections;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

class EarlyActorSystemTest {
  private final NodeSettingsBuilder settings = NodeSettings.singleNode("early", "127.0.0.1");

  @Test
  void shouldReportATakenPortOnlyWhenTheSystemIsNeeded() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        EarlyActorSystem early =
            new EarlyActorSystem(settings.port(taken.getLocalPort()).build())) {
      assertThatThrownBy(() -> early.run(Behaviors.empty()))
          .isInstanceOf(NodeException.class)
          .hasMessageContaining(String.valueOf(taken.getLocalPort()));
    }
  }

  @Test
  void shouldReadOnlyAkkasManifestsAndEndWithoutEverBecomingANode() throws IOException {
    ActorSystem<Void> system;
    try (EarlyActorSystem early = new EarlyActorSystem(settings.build())) {
      system = early.run(Behaviors.empty());
      assertThat(
              Collections.list(
                  system.dynamicAccess().classLoader().getResources(JarFile.MANIFEST_NAME)))
          .isNotEmpty()
          .allMatch(url -> url.getPath().contains("akka"));
    }

    assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofMinutes(1));
  }
}

package dev.starling.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeGateTest {
  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString("akka.actor.testkit.typed.single-expect-default = 30s")
              .withFallback(ManualTime.config()));
  private final ManualTime time = ManualTime.get(kit.system());
  private final TestProbe<CoordinatorMessage> coordinator = kit.createTestProbe();
  private final TestProbe<ClusterStatus> client = kit.createTestProbe();
  private final BlockingQueue<HostPort> greeted = new LinkedBlockingQueue<>();
  private final ActorRef<CoordinatorMessage> gate =
      kit.spawn(NodeGate.create(coordinator.getRef(), () -> status("here"), greeted::add));

  @AfterEach
  void end() {
    kit.shutdownTestKit();
  }

  @Test
  void shouldTellWhatTheCoordinatorSays() {
    gate.tell(new CoordinatorMessage.GetStatus(client.getRef()));
    coordinator.expectMessageClass(CoordinatorMessage.GetStatus.class).replyTo().tell(status(""));
    assertThat(client.receiveMessage().isOfCoordinator()).isTrue();
  }

  @Test
  void shouldTellWhatItsNodeSeesWhenNoCoordinatorAnswers() {
    gate.tell(new CoordinatorMessage.GetStatus(client.getRef()));
    ActorRef<ClusterStatus> late =
        coordinator.expectMessageClass(CoordinatorMessage.GetStatus.class).replyTo();
    client.expectNoMessage(Duration.ZERO);
    time.timePasses(NodeGate.TIMEOUT);
    assertThat(client.receiveMessage().seenBy()).isEqualTo("here");
    late.tell(status(""));
    gate.tell(new CoordinatorMessage.StopNodes("a", "alice"));
    coordinator.expectMessage(new CoordinatorMessage.StopNodes("a", "alice"));
    client.expectNoMessage(Duration.ZERO);
  }

  @Test
  void shouldHearOfOtherPartsOfTheClusterWithoutTheCoordinator() throws InterruptedException {
    gate.tell(new CoordinatorMessage.Greet("10.0.0.7:25520"));
    assertThat(greeted.poll(10, TimeUnit.SECONDS)).isEqualTo(new HostPort("10.0.0.7", 25520));
    coordinator.expectNoMessage(Duration.ZERO);
  }

  private static ClusterStatus status(String seenBy) {
    return new ClusterStatus(
        List.of(),
        List.of(),
        "",
        "",
        0,
        Double.NaN,
        List.of(),
        List.of(),
        List.of(),
        seenBy,
        List.of(),
        false,
        List.of(),
        List.of());
  }
}

package dev.starling.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Props;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that stood still hears from the others whether it is still one of them. */
@Tag("system")
class FrozenNodeCheckTest {
  private static final long TIMEOUT_SECONDS = 30;

  private final AtomicLong nowNs = new AtomicLong();
  private final BlockingQueue<HostPort> asked = new ArrayBlockingQueue<>(100);

  @Test
  void shouldEndANodeThatTheOthersHaveGivenUpWhileItStoodStill() throws InterruptedException {
    try (TestMember first = member().form();
        TestMember second = member().join(first).awaitUp()) {
      watch(second, node -> Set.of(address(first)));
      nowNs.addAndGet(FrozenNodeCheck.MIN_NS);
      assertThat(second.awaitEnd()).isNotNull();
      assertThat(NodeEnd.of(second.system)).isEqualTo(NodeEnd.TAKEN_FOR_DEAD);
      assertThat(nextAsked().port()).isEqualTo(first.port());
    }
  }

  @Test
  void shouldLetANodeGoOnThatTheOthersStillHave() throws InterruptedException {
    try (TestMember first = member().form();
        TestMember second = member().join(first).awaitUp()) {
      watch(second, node -> Set.of(address(first), address(second)));
      nowNs.addAndGet(FrozenNodeCheck.MIN_NS);
      nextAsked();
      nowNs.addAndGet(FrozenNodeCheck.MIN_NS);
      nextAsked();
      assertThat(second.system.whenTerminated().isCompleted()).isFalse();
    }
  }

  @Test
  void shouldAskAgainAsLongAsNobodyAnswers() throws InterruptedException {
    try (TestMember first = member().form();
        TestMember second = member().join(first).awaitUp()) {
      watch(
          second,
          node -> {
            throw new NodeException("nobody there", null);
          });
      nowNs.addAndGet(FrozenNodeCheck.MIN_NS);
      nextAsked();
      nextAsked();
      nextAsked();
      assertThat(second.system.whenTerminated().isCompleted()).isFalse();
    }
  }

  private static TestMember member() {
    return new TestMember(ConfigFactory.empty());
  }

  private static String address(TestMember member) {
    return NodeAddress.text(member.cluster.selfAddress());
  }

  private void watch(TestMember member, Function<HostPort, Set<String>> memberQuery)
      throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    member.system.systemActorOf(
        FrozenNodeCheck.create(
            () -> {
              long readNs = nowNs.get();
              begun.countDown();
              return readNs;
            },
            node -> {
              asked.add(node);
              return memberQuery.apply(node);
            }),
        "standstill",
        Props.empty());
    assertThat(begun.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
  }

  private HostPort nextAsked() throws InterruptedException {
    HostPort node = asked.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    assertThat(node).as("a node that is asked").isNotNull();
    return node;
  }
}

package dev.starling.ops.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.node.NodeSettings;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LocalParentTest {
  private static final NodeSettings NODE = NodeSettings.builder("local", "a", "127.0.0.1").build();

  private final LocalParent parent = new LocalParent();

  @Test
  void shouldGiveOnlyAJoiningNodeTheSeedThatTheParentNamesLater() {
    CompletableFuture<HostPort> seed =
        parent.adapt(NODE, LocalParent.Entry.JOIN).lateSeed().orElseThrow().toCompletableFuture();
    assertThat(seed).isNotDone();

    parent.onLine(LocalParent.JOIN + "127.0.0.1:4711");

    assertThat(seed).isCompletedWithValue(new HostPort("127.0.0.1", 4711));
    assertThat(parent.adapt(NODE, LocalParent.Entry.FORM).lateSeed()).isEmpty();
  }

  @Test
  void shouldEndOnlyOnItsCommand() {
    parent.onLine("");
    parent.onLine("ending");
    assertThat(parent.whenToldToEnd()).isNotDone();

    parent.onLine(LocalParent.END);
    assertThat(parent.whenToldToEnd()).isCompleted();
  }

  @Test
  void shouldOverrideOnlyKeysThatAkkaHasAndNeverSuspectANodeSooner() {
    Config known = ConfigFactory.defaultReference();
    Config overrides = parent.adapt(NODE, LocalParent.Entry.FORM).overrides();
    String pause = "akka.cluster.failure-detector.acceptable-heartbeat-pause";

    assertThat(overrides.getDuration(pause)).isGreaterThan(known.getDuration(pause));
    assertThat(overrides.withoutPath(pause).entrySet())
        .extracting(entry -> entry.getKey())
        .isNotEmpty()
        .allMatch(known::hasPath)
        .noneMatch(key -> key.matches(".*(failure-detector|split-brain|unreachable|\\.down).*"));
  }
}

package dev.starling.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.cluster.tls.TlsCredential;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.StreamSupport;
import org.agrona.concurrent.SystemNanoClock;

/** An actor system that can be a member of a cluster on this machine, without lanes or learners. */
public final class TestMember implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 60;

  /** Settings of one that soon ends by itself when nobody lets it join. */
  public static final Config IMPATIENT =
      ConfigFactory.parseMap(
          Map.of("akka.cluster.shutdown-after-unsuccessful-join-seed-nodes", "4s"));

  public final ActorSystem<Void> system;
  final Cluster cluster;
  private final CompletableFuture<Void> up = new CompletableFuture<>();

  /** Starts a member without TLS. */
  public TestMember(Config overrides) {
    this(ActorSystem.create(Behaviors.<Void>empty(), "starling", config(overrides)));
  }

  public TestMember(TlsCredential credential) {
    this(ConfigFactory.empty(), credential);
  }

  public TestMember(Config overrides, TlsCredential credential) {
    this(AkkaSettings.start(Behaviors.empty(), "starling", config(overrides), credential));
  }

  private TestMember(ActorSystem<Void> system) {
    this.system = system;
    cluster = Cluster.get(Adapter.toClassic(system));
    cluster.registerOnMemberUp(() -> up.complete(null));
  }

  private static Config config(Config overrides) {
    Config here =
        ConfigFactory.parseMap(
            Map.of(
                "akka.remote.artery.canonical.hostname",
                "127.0.0.1",
                "akka.remote.artery.canonical.port",
                0,
                "akka.cluster.seed-node-timeout",
                "1s",
                "akka.cluster.shutdown-after-unsuccessful-join-seed-nodes",
                "60s"));
    return overrides
        .withFallback(here)
        .withFallback(ConfigFactory.parseResources("starling-akka.conf"))
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }

  public int port() {
    return (int) cluster.selfAddress().port().get();
  }

  public TestMember form() {
    cluster.join(cluster.selfAddress());
    return awaitUp();
  }

  public TestMember join(TestMember other) {
    cluster.joinSeedNodes(List.of(other.cluster.selfAddress()));
    return this;
  }

  /** Waits until it is up, and until those who look at its state see that too. */
  public TestMember awaitUp() {
    up.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    await("up", () -> cluster.selfMember().status().equals(MemberStatus.up()));
    return this;
  }

  /** Waits until so many nodes are members, as this one has it. */
  public void awaitMembers(int count) {
    await(count + " members", () -> members() == count);
  }

  private void await(String what, BooleanSupplier isSo) {
    long deadlineNs =
        SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!isSo.getAsBoolean()) {
      assertThat(SystemNanoClock.INSTANCE.nanoTime())
          .as("%s, not %s", what, cluster.state())
          .isLessThan(deadlineNs);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  /** Waits until the system has ended by itself, and tells why it did. */
  public CoordinatedShutdown.Reason awaitEnd() {
    system
        .getWhenTerminated()
        .toCompletableFuture()
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .join();
    return CoordinatedShutdown.get(Adapter.toClassic(system)).getShutdownReason().orElseThrow();
  }

  public long members() {
    return StreamSupport.stream(cluster.state().getMembers().spliterator(), false).count();
  }

  @Override
  public void close() {
    system.terminate();
    system
        .getWhenTerminated()
        .toCompletableFuture()
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .join();
  }
}

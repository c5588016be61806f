package dev.starling.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import dev.starling.cluster.membership.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransportShutdownWatchdogTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Test
  void shouldTerminateWhenTheTlsStageSeesACompletionInsteadOfTheAbort(@TempDir Path folder)
      throws Exception {
    CertificatesForTests certificates = CertificatesForTests.in(folder).authority("root");
    certificates.issue("node", "root", "starling", 90, "extendedKeyUsage=serverAuth,clientAuth");
    TlsSettings tls =
        new TlsSettings(
            folder.resolve("node.key"),
            certificates.concatenate("chain.pem", "node"),
            certificates.concatenate("authorities.pem", "root"));
    try (TestMember peer = new TestMember(tls);
        TestMember member = new TestMember(tls)) {
      ExtendedActorSystem system = (ExtendedActorSystem) Adapter.toClassic(member.system);
      system
          .actorSelection("akka://starling@127.0.0.1:" + peer.port() + "/system/cluster")
          .resolveOne(TIMEOUT)
          .toCompletableFuture()
          .join();

      // Forces the outcome of the race: the streams complete, and Akka's later abort has no effect.
      ((ArteryTransport) ((RemoteActorRefProvider) system.provider()).transport())
          .killSwitch()
          .shutdown();
      member.system.terminate();

      assertThat(member.system.getWhenTerminated()).succeedsWithin(TIMEOUT);
    }
  }
}

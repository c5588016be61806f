package dev.starling.cluster.joining;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.tls.TlsSettings;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Akka's configuration for nodes and for those who talk to them. */
public final class AkkaSettings {
  private static final String HOST = "akka.remote.artery.canonical.hostname";
  private static final String PORT = "akka.remote.artery.canonical.port";

  private AkkaSettings() {}

  /** Of one who is no member: remoting alone, on any free port. */
  public static Config ofClient(String host, Optional<TlsSettings> tls, Config overrides) {
    return of(host, 0, Map.of("akka.actor.provider", "remote"), tls, overrides);
  }

  /**
   * Of one who can be reached there.
   *
   * @param own settings beside the address
   * @param overrides the user's, which win over Starling's
   */
  public static Config of(
      String host, int port, Map<String, Object> own, Optional<TlsSettings> tls, Config overrides) {
    return ConfigFactory.parseMap(Map.of(HOST, host, PORT, port))
        .withFallback(ConfigFactory.parseMap(own))
        .withFallback(Build.current().config())
        .withFallback(
            tls.map(files -> files.requireUsable().config().withFallback(overrides))
                .orElse(overrides))
        .withFallback(ConfigFactory.parseResources("starling-akka.conf"))
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }

  /** Ends an actor system, and waits for it; null is none. */
  public static void terminate(ActorSystem<Void> system, long timeoutSeconds) {
    if (system == null) {
      return;
    }
    system.terminate();
    try {
      system.getWhenTerminated().toCompletableFuture().get(timeoutSeconds, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException slow) {
      throw new NodeException(
          "the actors did not end within " + timeoutSeconds + " s: " + slow, slow);
    }
  }
}

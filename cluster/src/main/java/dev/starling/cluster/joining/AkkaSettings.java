package dev.starling.cluster.joining;

import akka.actor.BootstrapSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.TlsEngineProvider;
import dev.starling.cluster.tls.TlsSettings;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.jar.JarFile;

/** Builds the Akka configuration of nodes and clients. */
public final class AkkaSettings {
  private static final String HOST = "akka.remote.artery.canonical.hostname";
  private static final String PORT = "akka.remote.artery.canonical.port";
  private static final String BOUND_HOST = "akka.remote.artery.bind.hostname";
  private static final String BOUND_PORT = "akka.remote.artery.bind.port";
  private static final String TRANSPORT = "akka.remote.artery.transport";

  private AkkaSettings() {}

  /** Returns the configuration of a client that is not a member; port 0 picks a free port. */
  public static Config ofClient(String host, int port, Config overrides) {
    Map<String, Object> own =
        Map.of("akka.actor.provider", "remote", "akka.scheduler.tick-duration", "50ms");
    return of(host, port, own, overrides);
  }

  /**
   * Returns a configuration that binds the address of {@code direct}, but is known to other actor
   * systems as {@code advertised}, if present.
   */
  public static Config forwarded(Config direct, Optional<HostPort> advertised) {
    return advertised
        .map(outside ->
            ConfigFactory.parseMap(
                    Map.of(
                        HOST,
                        outside.host(),
                        PORT,
                        outside.port(),
                        BOUND_HOST,
                        direct.getString(HOST),
                        BOUND_PORT,
                        direct.getInt(PORT)))
                .withFallback(direct))
        .orElse(direct);
  }

  /**
   * Returns the configuration of an actor system at {@code host} and {@code port}.
   *
   * @param own settings in addition to the address
   * @param overrides the user's settings, which take precedence over Starling's defaults
   */
  public static Config of(String host, int port, Map<String, Object> own, Config overrides) {
    return ConfigFactory.parseMap(Map.of(HOST, host, PORT, port))
        .withFallback(ConfigFactory.parseMap(own))
        .withFallback(Build.current().config())
        .withFallback(overrides)
        .withFallback(ConfigFactory.parseResources("starling-akka.conf"))
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }

  /**
   * Starts an actor system whose connections all use mutual TLS, whatever {@code config} says.
   *
   * @throws NodeException if the certificate files are unusable
   */
  public static ActorSystem<Void> start(
      Behavior<Void> guardian, String name, Config config, TlsCredential credential) {
    credential.certificates().ifPresent(TlsSettings::requireUsable);
    ClassLoader classes =
        Objects.requireNonNullElse(
            Thread.currentThread().getContextClassLoader(), AkkaSettings.class.getClassLoader());
    Config secured = config.withValue(TRANSPORT, ConfigValueFactory.fromAnyRef("tls-tcp"));
    // A setup keeps the token out of the configuration, which Akka can log and sends in parts.
    return ActorSystem.create(
        guardian,
        name,
        BootstrapSetup.create(secured)
            .withClassloader(new AkkaManifestsOnly(classes))
            .and(
                SSLEngineProviderSetup.create(
                    system -> new TlsEngineProvider(system, credential))));
  }

  /**
   * Akka reads the manifest of every jar to compare the versions of its own modules. For a signed
   * jar, such as Bouncy Castle's, Java then verifies the signature, which takes a third of a
   * second.
   */
  private static final class AkkaManifestsOnly extends ClassLoader {
    AkkaManifestsOnly(ClassLoader parent) {
      super(parent);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      List<URL> found = Collections.list(super.getResources(name));
      if (name.equals(JarFile.MANIFEST_NAME)) {
        found.removeIf(url -> !url.getPath().contains("akka"));
      }
      return Collections.enumeration(found);
    }
  }

  /** Terminates an actor system and waits for it; does nothing for null. */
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
          "the actor system did not terminate within " + timeoutSeconds + " s: " + slow, slow);
    }
  }
}

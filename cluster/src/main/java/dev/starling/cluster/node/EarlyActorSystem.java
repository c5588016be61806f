package dev.starling.cluster.node;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.Futures;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.platform.Daemons;
import java.util.concurrent.CompletableFuture;

/**
 * The actor system of a standalone node, started in the background while the data load. It is the
 * slowest part of a node's start. The lanes and the media driver have to wait, because their size
 * follows from the data. Used by one thread.
 */
public final class EarlyActorSystem implements AutoCloseable {
  private final String lanesKey;
  private final CompletableFuture<ActorSystem<Void>> system;

  /**
   * Begins the start. Its errors are thrown by {@link ClusterNode#start}.
   *
   * @param settings those of the later node, except for its lanes
   */
  public EarlyActorSystem(NodeSettings settings) {
    lanesKey = NodeStart.newLanesKey(settings);
    system = Daemons.supply("starling-actors-start", () -> create(settings));
  }

  /** The guardian's only message is its behaviour. */
  @SuppressWarnings("unchecked")
  private ActorSystem<Void> create(NodeSettings settings) {
    ControlPort.require(settings.host(), settings.port());
    Behavior<Object> guardian = Behaviors.receiveMessage(next -> (Behavior<Object>) next);
    return AkkaSettings.start(
        guardian.narrow(),
        settings.cluster(),
        NodeStart.akkaSettings(settings, false, lanesKey),
        settings.tls());
  }

  String lanesKey() {
    return lanesKey;
  }

  /** Waits for the actor system, and starts {@code guardian} in it. Call at most once. */
  ActorSystem<Void> run(Behavior<Void> guardian) {
    ActorSystem<Void> started = Futures.join(system);
    started.<Object>unsafeUpcast().tell(guardian);
    return started;
  }

  /** Ends the actor system without waiting, so that an error in the data is reported at once. */
  // A system that fails to start needs no shutdown.
  @SuppressWarnings("FutureReturnValueIgnored")
  @Override
  public void close() {
    system.thenAccept(ActorSystem::terminate);
  }
}

package dev.starling.cluster.joining;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import dev.starling.cluster.NodeException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Turns a failed join, after which Akka shuts down, into a one-line error. Stateless. */
public final class JoinRefusal {
  private JoinRefusal() {}

  /**
   * Watches an actor system that is about to join.
   *
   * @param seeds the addresses that it will try, for the error message
   * @param listener called at most once, on an Akka thread, before the system terminates
   */
  public static void watch(
      ActorSystem<?> system, String seeds, Build own, Consumer<NodeException> listener) {
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(Adapter.toClassic(system));
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "tell-why-not-joined",
        () -> {
          shutdown
              .getShutdownReason()
              .flatMap(reason -> line(reason, seeds, own))
              .ifPresent(line -> listener.accept(new NodeException(line)));
          return CompletableFuture.completedFuture(Done.getInstance());
        });
  }

  private static Optional<String> line(CoordinatedShutdown.Reason reason, String seeds, Build own) {
    if (reason.equals(CoordinatedShutdown.incompatibleConfigurationDetectedReason())) {
      return Optional.of(
          ("the cluster at %s refused this node, which is %s: its build or its akka.cluster"
                  + " settings differ; see the cluster's log for details")
              .formatted(seeds, own.text()));
    }
    return reason.equals(CoordinatedShutdown.clusterJoinUnsuccessfulReason())
        ? Optional.of(
            "no cluster node responded at "
                + seeds
                + ": start one, or check addresses, ports and certificates")
        : Optional.empty();
  }
}

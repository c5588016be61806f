package dev.starling.cluster.membership;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import java.util.Optional;

/** The reason why a node's actor system terminated. */
public enum NodeEnd {
  /** The node was closed or told to leave. */
  LEFT,
  /** The cluster downed the node; it can only rejoin as a new member. */
  TAKEN_FOR_DEAD,
  /** The node yielded to another reachable partition, which it rejoins as a new member. */
  YIELDED,
  /** The cluster rejected the node because their configurations are incompatible. */
  REFUSED,
  /** The actor system crashed. */
  BROKEN;

  /** Returns the reason why the terminated {@code system} ended. */
  public static NodeEnd of(ActorSystem<?> system) {
    Optional<CoordinatedShutdown.Reason> reason =
        CoordinatedShutdown.get(system).getShutdownReason();
    if (reason.isEmpty()) {
      return BROKEN;
    }
    if (reason.get() instanceof CoordinatedShutdown.ClusterDowningReason$) {
      return TAKEN_FOR_DEAD;
    }
    if (reason.get() instanceof SplitHealer.GivingWay) {
      return YIELDED;
    }
    return reason.get() instanceof CoordinatedShutdown.IncompatibleConfigurationDetectedReason$
        ? REFUSED
        : LEFT;
  }

  /** Terminates a node without leaving the cluster or handing off its shards and singletons. */
  public static void endAtOnce(ActorSystem<?> system, CoordinatedShutdown.Reason reason) {
    CoordinatedShutdown.get(system)
        .run(reason, Optional.of(CoordinatedShutdown.PhaseBeforeActorSystemTerminate()));
  }
}

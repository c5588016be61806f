package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;

/**
 * A run in the cluster's queue, which begins with the run in progress.
 *
 * @param owner as in {@link CoordinatorMessage.Submit}
 * @param client the receiver of the run's events while it waits
 * @param stoppedBy who has stopped the run; empty unless that was somebody other than the owner
 * @param starts how often a coordinator has started the run
 */
public record QueuedRun(
    RunPart part,
    String owner,
    ActorRef<RunEvent> client,
    boolean isStopped,
    String stoppedBy,
    int starts) {}

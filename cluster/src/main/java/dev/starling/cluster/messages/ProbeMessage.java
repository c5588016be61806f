package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.aeron.LinkProbe;
import dev.starling.cluster.aeron.Route;

/** A request of {@code starling doctor} to a node, to test the link between them. */
public sealed interface ProbeMessage extends ControlMessage {
  /** Asks for a {@link Ticket}, which is valid only for the host of {@code replyTo}. */
  record GetTicket(ActorRef<Ticket> replyTo) implements ProbeMessage {}

  /** Makes the node receive a probe on its data ports. */
  record Receive(long ticket, LinkProbe.Plan plan, ActorRef<Result> replyTo)
      implements ProbeMessage {}

  /**
   * Makes the node send a probe to a port of the host to which it issued the ticket.
   *
   * @param availableBytes the space for the files of the requester's media driver
   */
  record Send(
      long ticket,
      LinkProbe.Plan plan,
      int port,
      int mtuBytes,
      long availableBytes,
      ActorRef<Result> replyTo)
      implements ProbeMessage {}

  /**
   * The permission for one probe.
   *
   * @param number random, so that only who receives messages at the requester's address knows it
   * @param route the data plane of the issuing node
   */
  record Ticket(long number, Route route) implements ControlMessage {}

  /**
   * The node's view of a probe.
   *
   * @param refusal why the node ran no probe; empty if it ran one
   * @param isAnswered after {@link Send}: whether the receiver answered
   * @param reception after {@link Receive}: what arrived
   */
  record Result(String refusal, boolean isAnswered, LinkProbe.Reception reception)
      implements ControlMessage {
    private static final LinkProbe.Reception NOTHING = new LinkProbe.Reception(false, false, 0);

    public static Result refused(String reason) {
      return new Result(reason, false, NOTHING);
    }

    public static Result sent(boolean isAnswered) {
      return new Result("", isAnswered, NOTHING);
    }

    public static Result received(LinkProbe.Reception reception) {
      return new Result("", false, reception);
    }
  }
}

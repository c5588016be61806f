package dev.starling.cluster.joining;

import akka.actor.AbstractActor;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.Patterns;
import dev.starling.cluster.HostPort;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Reports a node's {@link SeedState} to other nodes, and grants its {@link Ballot}. Like {@link
 * BuildGreeter} it exchanges strings, which need no registered message types.
 */
public final class SeedVoter extends AbstractActor {
  private static final String NAME = "starling-voter";
  private static final String STATE = "state";
  private static final String VOTE = "vote ";
  private static final String MEMBER = "member";
  private static final String FREE = "free";

  private final BooleanSupplier isMember;
  private final NanoClock clock;
  private final Ballot ballot = new Ballot();

  private SeedVoter(BooleanSupplier isMember, NanoClock clock) {
    this.isMember = isMember;
    this.clock = clock;
  }

  /** Starts the voter of a node; it answers until the actor system ends. */
  public static void start(ActorSystem<?> system, BooleanSupplier isMember, NanoClock clock) {
    ((ExtendedActorSystem) Adapter.toClassic(system))
        .systemActorOf(Props.create(SeedVoter.class, () -> new SeedVoter(isMember, clock)), NAME);
  }

  /** Asks the node with this canonical address for its state; empty if it does not answer. */
  public static CompletableFuture<Optional<SeedState>> state(
      ActorSystem<?> system, HostPort node, Duration timeout) {
    return ask(system, node, STATE, timeout);
  }

  /** Requests a node's vote, and returns its state afterwards; empty if it does not answer. */
  public static CompletableFuture<Optional<SeedState>> requestVote(
      ActorSystem<?> system, HostPort node, HostPort candidate, Duration timeout) {
    return ask(system, node, VOTE + candidate, timeout);
  }

  private static CompletableFuture<Optional<SeedState>> ask(
      ActorSystem<?> system, HostPort node, String question, Duration timeout) {
    String path = "akka://%s@%s/system/%s".formatted(system.name(), node, NAME);
    return Patterns.ask(Adapter.toClassic(system).actorSelection(path), question, timeout)
        .thenApply(answer -> Optional.of(parse(node, answer.toString())))
        .exceptionally(silent -> Optional.empty())
        .toCompletableFuture();
  }

  private static SeedState parse(HostPort node, String answer) {
    Optional<HostPort> vote =
        answer.startsWith(VOTE) ? Optional.of(candidate(answer)) : Optional.empty();
    return new SeedState(node, answer.equals(MEMBER), vote);
  }

  private static HostPort candidate(String message) {
    return HostPort.parse(message.substring(VOTE.length()), 0);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .matchEquals(STATE, question -> answer())
        .match(String.class, question -> question.startsWith(VOTE), this::onVoteRequest)
        .build();
  }

  private void onVoteRequest(String question) {
    try {
      ballot.request(candidate(question), clock.nanoTime());
      answer();
    } catch (IllegalArgumentException malformed) {
      // Failing would restart the actor, which would forget its vote.
      unhandled(question);
    }
  }

  private void answer() {
    String state =
        isMember.getAsBoolean()
            ? MEMBER
            : ballot.holder(clock.nanoTime()).map(holder -> VOTE + holder).orElse(FREE);
    getSender().tell(state, getSelf());
  }
}

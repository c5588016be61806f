package dev.starling.cluster.membership;

import akka.actor.AbstractActor;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import akka.pattern.Patterns;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.StreamSupport;

/**
 * A node's account of itself. An address alone identifies no node, because a process may have
 * restarted there, for this cluster or for another one. Travels as a string, like the messages of
 * {@code BuildGreeter}.
 *
 * @param incarnation the UID of the node's actor system, which is new after each start
 * @param oldest the oldest member of the node's cluster; empty while the node looks for a cluster
 * @param seeds the node's seed list
 */
public record NodeIdentity(
    long incarnation, String name, Optional<HostPort> oldest, List<HostPort> seeds) {
  private static final String ACTOR = "starling-identity";
  private static final String QUESTION = "identity";
  private static final String NONE = "-";

  public NodeIdentity {
    seeds = List.copyOf(seeds);
  }

  /** Makes a node answer {@link #ask} until its actor system ends. */
  public static void serve(ActorSystem<?> system, List<HostPort> seeds) {
    Cluster cluster = Cluster.get(system);
    ((ExtendedActorSystem) Adapter.toClassic(system))
        .systemActorOf(Props.create(Responder.class, () -> new Responder(cluster, seeds)), ACTOR);
  }

  /** Asks the node with this canonical address; empty if it does not answer. */
  public static CompletableFuture<Optional<NodeIdentity>> ask(
      ActorSystem<?> system, HostPort node, Duration timeout) {
    String path = "akka://%s@%s/system/%s".formatted(system.name(), node, ACTOR);
    return Patterns.ask(Adapter.toClassic(system).actorSelection(path), QUESTION, timeout)
        .thenApply(answer -> Optional.of(parse(answer.toString())))
        .exceptionally(silent -> Optional.empty())
        .toCompletableFuture();
  }

  private static NodeIdentity of(Cluster cluster, List<HostPort> seeds) {
    Member self = cluster.selfMember();
    Optional<HostPort> oldest =
        StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .min(Member.ageOrdering())
            .map(member -> HostPort.parse(NodeAddress.text(member.address()), 0));
    return new NodeIdentity(self.uniqueAddress().longUid(), NodeName.of(self), oldest, seeds);
  }

  private String text() {
    List<String> words =
        new ArrayList<>(
            List.of(Long.toString(incarnation), name, oldest.map(HostPort::toString).orElse(NONE)));
    seeds.forEach(seed -> words.add(seed.toString()));
    return String.join(" ", words);
  }

  private static NodeIdentity parse(String text) {
    List<String> words = List.of(text.split(" ", -1));
    return new NodeIdentity(
        Long.parseLong(words.get(0)),
        words.get(1),
        Optional.of(words.get(2))
            .filter(word -> !word.equals(NONE))
            .map(word -> HostPort.parse(word, 0)),
        words.stream().skip(3).map(word -> HostPort.parse(word, 0)).toList());
  }

  private static final class Responder extends AbstractActor {
    private final Cluster cluster;
    private final List<HostPort> seeds;

    Responder(Cluster cluster, List<HostPort> seeds) {
      this.cluster = cluster;
      this.seeds = seeds;
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchEquals(QUESTION, question -> getSender().tell(of(cluster, seeds).text(), getSelf()))
          .build();
    }
  }
}

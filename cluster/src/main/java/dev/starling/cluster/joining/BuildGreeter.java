package dev.starling.cluster.joining;

import akka.actor.AbstractActor;
import akka.actor.ActorSelection;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.Patterns;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.platform.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The version handshake: an actor that reports this node's build to other nodes and to clients.
 * Both sides exchange strings, which Akka serializes itself, because the message types may differ
 * between builds. Both sides report a mismatch.
 */
public final class BuildGreeter extends AbstractActor {
  /**
   * Timeout for the reply of a node whose port accepts connections. This is a program's first
   * message, so both sides may still have to load the transport's classes.
   */
  public static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * Delay before aliases of the host are tried too; a node on a busy machine may take this long.
   */
  private static final long NAME_TIMEOUT_MILLIS = 3_000;

  private static final Logger LOG = LoggerFactory.getLogger(BuildGreeter.class);
  private static final String NAME = "starling-build";
  private static final int MAX_QUESTION_CHARACTERS = 1000;

  private final Build own;

  private BuildGreeter(Build own) {
    this.own = own;
  }

  /** Starts the greeter; it answers until the actor system ends. */
  public static void start(ActorSystem<?> system, Build own) {
    ((ExtendedActorSystem) Adapter.toClassic(system))
        .systemActorOf(Props.create(BuildGreeter.class, () -> new BuildGreeter(own)), NAME);
  }

  /**
   * Asks the node at an address for its build and compares it with this program's. A node answers
   * only under the exact host name that it was started with, so aliases of the machine are tried
   * too.
   *
   * @param system this program's actor system, whose name is the cluster's name
   * @return the node's canonical address
   * @throws NodeException with a one-line message if the builds differ or no node answers in time
   */
  public static HostPort find(ActorSystem<?> system, HostPort node, Build own, Duration timeout) {
    return find(system, node, false, own, timeout);
  }

  /**
   * Finds a node's canonical address as {@link #find(ActorSystem, HostPort, Build, Duration)} does.
   *
   * @param addressFirst whether to try the node's IP address before the host as it was typed
   */
  // The ignored future only ends the wait once all requests have completed or failed.
  @SuppressWarnings("FutureReturnValueIgnored")
  public static HostPort find(
      ActorSystem<?> system, HostPort node, boolean addressFirst, Build own, Duration timeout) {
    String guess =
        addressFirst && SeedList.isName(node) ? HostNames.address(node.host()) : node.host();
    CompletableFuture<Found> first = new CompletableFuture<>();
    List<CompletableFuture<Void>> questions = new ArrayList<>();
    questions.add(ask(system, new HostPort(guess, node.port()), own, timeout, first));
    // Akka drops, with a warning, each question to a host other than the canonical one.
    Executor later =
        CompletableFuture.delayedExecutor(
            NAME_TIMEOUT_MILLIS,
            TimeUnit.MILLISECONDS,
            lookup -> Daemons.start("starling-lookup", lookup));
    List<Supplier<String>> aliases = new ArrayList<>(HostNames.beside(node.host()));
    aliases.add(node::host);
    for (Supplier<String> name : aliases) {
      questions.add(
          CompletableFuture.supplyAsync(() -> first.isDone() ? guess : name.get(), later)
              .thenCompose(host ->
                  host.equals(guess)
                      ? CompletableFuture.completedFuture(null)
                      : ask(system, new HostPort(host, node.port()), own, timeout, first)));
    }
    CompletableFuture.allOf(questions.toArray(CompletableFuture[]::new))
        .whenComplete((nothing, silent) -> first.complete(null));
    Found found = first.join();
    if (found == null) {
      throw new NodeException(
          "the node at "
              + node
              + " did not report its build within "
              + timeout.toMillis() / 1000.0
              + " s: it may be unable to connect back to TCP port "
              + system.address().getPort().orElse(0)
              + " of "
              + system.address().getHost().orElse("this machine")
              + ", it may still be starting, its cluster may not be named "
              + system.name()
              + " (--cluster-name), it may be shutting down, or it may be bound to an"
              + " address other than "
              + node.host(),
          new TimeoutException());
    }
    requireFit(found, own);
    return found.node();
  }

  /**
   * Compares the build of the node at a canonical address with this program's, if the node answers.
   *
   * @throws NodeException with a one-line message if the builds differ
   */
  public static void compare(ActorSystem<?> system, HostPort node, Build own, Duration timeout) {
    CompletableFuture<Found> found = new CompletableFuture<>();
    ask(system, node, own, timeout, found).exceptionally(silent -> null).join();
    if (found.isDone()) {
      requireFit(found.join(), own);
    }
  }

  private static CompletableFuture<Void> ask(
      ActorSystem<?> system,
      HostPort node,
      Build own,
      Duration timeout,
      CompletableFuture<Found> found) {
    ActorSelection greeter =
        Adapter.toClassic(system)
            .actorSelection("akka://%s@%s/system/%s".formatted(system.name(), node, NAME));
    return Patterns.ask(greeter, own.text(), timeout)
        .thenAccept(answer -> found.complete(new Found(node, answer.toString())))
        .toCompletableFuture();
  }

  private static void requireFit(Found found, Build own) {
    List<String> differences;
    try {
      differences = own.differences(Build.parse(found.build()));
    } catch (IllegalArgumentException other) {
      throw new NodeException("the service at " + found.node() + " is not a Starling node", other);
    }
    if (!differences.isEmpty()) {
      throw new NodeException(
          "the node at "
              + found.node()
              + " runs a different build ("
              + String.join(", ", differences)
              + "): install the same archive on all machines",
          null);
    }
  }

  /** A node that has answered, and the text of its build. */
  private record Found(HostPort node, String build) {}

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(
            String.class,
            question -> question.length() <= MAX_QUESTION_CHARACTERS,
            question -> {
              tellDifferences(question);
              getSender().tell(own.text(), getSelf());
            })
        .build();
  }

  private void tellDifferences(String question) {
    try {
      List<String> differences = own.differences(Build.parse(question));
      if (!differences.isEmpty()) {
        LOG.warn(
            "{} runs a different build and cannot join: {}",
            getSender().path().address(),
            String.join(", ", differences));
      }
    } catch (IllegalArgumentException malformed) {
      LOG.warn(
          "{} sent an invalid build handshake: {}",
          getSender().path().address(),
          malformed.getMessage());
    }
  }
}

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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells other nodes, and programs that talk to this one, which build runs here. Both sides speak
 * strings, which Akka itself carries, and not the messages that may differ; both say so when they
 * do not fit.
 */
public final class BuildGreeter extends AbstractActor {
  /**
   * For the answer of a node whose port takes connections. The question is the first that a program
   * sends: both sides may still have to load what carries it.
   */
  public static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** How long the first guess is tried alone; a node on a busy machine takes as long. */
  private static final long NAME_TIMEOUT_MILLIS = 3_000;

  private static final Logger LOG = LoggerFactory.getLogger(BuildGreeter.class);
  private static final String NAME = "starling-build";
  private static final int MAX_QUESTION_CHARACTERS = 1000;

  private final Build own;

  private BuildGreeter(Build own) {
    this.own = own;
  }

  /** Answers from now on, until the system ends. */
  public static void start(ActorSystem<?> system, Build own) {
    ((ExtendedActorSystem) Adapter.toClassic(system))
        .systemActorOf(Props.create(BuildGreeter.class, () -> new BuildGreeter(own)), NAME);
  }

  /**
   * Asks the node at an address for its build, and holds it against this program's. A node answers
   * to the very host alone that it was started with, so other names of the same machine are tried
   * too.
   *
   * @param system of this program; its name is that of the cluster
   * @return the node as it calls itself
   * @throws NodeException with one line when they do not fit, or when no node answers in time
   */
  public static HostPort find(ActorSystem<?> system, HostPort node, Build own, Duration patience) {
    return find(system, node, false, own, patience);
  }

  /**
   * Finds a node's canonical address as {@link #find(ActorSystem, HostPort, Build, Duration)} does.
   *
   * @param addressFirst whether to try the node's IP address before the host as it was typed
   */
  // What ends without an answer ends the wait as well.
  @SuppressWarnings("FutureReturnValueIgnored")
  public static HostPort find(
      ActorSystem<?> system, HostPort node, boolean addressFirst, Build own, Duration timeout) {
    String guess =
        addressFirst && SeedList.isName(node) ? HostNames.address(node.host()) : node.host();
    CompletableFuture<Found> first = new CompletableFuture<>();
    List<CompletableFuture<Void>> questions = new ArrayList<>();
    questions.add(ask(system, new HostPort(guess, node.port()), own, timeout, first));
    // Akka drops, with a warning, each question to a host other than the canonical one.
    Executor later = CompletableFuture.delayedExecutor(NAME_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    List<Supplier<String>> aliases = new ArrayList<>(HostNames.beside(node.host()));
    aliases.add(node::host);
    for (Supplier<String> name : aliases) {
      questions.add(
          CompletableFuture.supplyAsync(() -> first.isDone() ? guess : name.get(), later)
              .thenCompose(
                  host ->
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
              + " did not say which build it is within "
              + timeout.toMillis() / 1000.0
              + " s: it may be busy starting, or its cluster is not called "
              + system.name()
              + " (--cluster-name), or it is about to end, or it was started with another address"
              + " than "
              + node.host(),
          null);
    }
    requireFit(found, own);
    return found.node();
  }

  private static CompletableFuture<Void> ask(
      ActorSystem<?> system,
      HostPort node,
      Build own,
      Duration patience,
      CompletableFuture<Found> found) {
    ActorSelection greeter =
        Adapter.toClassic(system)
            .actorSelection("akka://%s@%s/system/%s".formatted(system.name(), node, NAME));
    return Patterns.ask(greeter, own.text(), patience)
        .thenAccept(answer -> found.complete(new Found(node, answer.toString())))
        .toCompletableFuture();
  }

  private static void requireFit(Found found, Build own) {
    List<String> differences;
    try {
      differences = own.differences(Build.parse(found.build()));
    } catch (IllegalArgumentException other) {
      throw new NodeException("what answers at " + found.node() + " is no Starling node", other);
    }
    if (!differences.isEmpty()) {
      throw new NodeException(
          "the node at "
              + found.node()
              + " is of another build ("
              + String.join(", ", differences)
              + "): install the same archive on all machines",
          null);
    }
  }

  /** A node that has answered, and what it said. */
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
            "{} is of another build and cannot join: {}",
            getSender().path().address(),
            String.join(", ", differences));
      }
    } catch (IllegalArgumentException strange) {
      LOG.warn(
          "{} asked for the build with {}", getSender().path().address(), strange.getMessage());
    }
  }
}

package dev.starling.ops.sites;

import dev.starling.cluster.NodeName;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.cluster.site.SiteCalls;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.RunFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;

/** Puts questions to all sites of a cluster at once. Blocks. */
final class SiteGroup {
  /** A site may read a large table before it answers. */
  private static final Duration READING = Duration.ofMinutes(2);

  private static final Duration ANSWERING = Duration.ofSeconds(12);
  private static final long POLL_MS = 250;

  private final SiteCalls calls;
  private final SortedMap<String, String> addresses;

  /**
   * @param addresses by site name
   */
  SiteGroup(SiteCalls calls, SortedMap<String, String> addresses) {
    this.calls = calls;
    this.addresses = addresses;
  }

  /**
   * Returns the nodes of a cluster, after checking that all are sites and that none is training.
   *
   * @throws RunFailedException otherwise
   */
  static SiteGroup of(ClusterStatus status, SiteCalls calls) {
    if (!status.runId().isEmpty()) {
      throw cannotStart(
          "run " + status.runId() + " is in progress: stop it or wait for it to finish");
    }
    if (status.nodes().isEmpty()) {
      throw cannotStart("no site is ready yet");
    }
    SortedMap<String, String> addresses = new TreeMap<>();
    for (ClusterStatus.NodeStatus node : status.nodes()) {
      if (addresses.put(node.name(), node.address()) != null) {
        throw cannotStart("two sites are called " + node.name() + ": each needs a name of its own");
      }
    }
    addresses.forEach((name, address) -> requireSite(calls, name, address));
    return new SiteGroup(calls, addresses);
  }

  private static void requireSite(SiteCalls calls, String name, String address) {
    String node = "node " + NodeName.withAddress(name, address);
    try {
      if (!calls.isSite(address, ANSWERING).join()) {
        throw cannotStart(node + " is not a site: start it with --site DIR");
      }
    } catch (CompletionException silence) {
      throw new RunFailedException(
          "the run cannot start: "
              + node
              + " does not answer: the submitter must reach every site's TCP port, and they its",
          silence);
    }
  }

  private static RunFailedException cannotStart(String reason) {
    return new RunFailedException("the run cannot start: " + reason, null);
  }

  /**
   * Asks each site to agree to the end of a run, without waiting.
   *
   * @param onAnswer runs after each site's answer, on any thread
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The futures never fail.
  void stopRun(String runId, Runnable onAnswer) {
    addresses.values().forEach(address -> calls.stopRun(address, runId).thenRun(onAnswer));
  }

  Set<String> names() {
    return addresses.keySet();
  }

  /**
   * Returns every site's answer, by name.
   *
   * @throws RunFailedException with the reasons of all sites that refuse or stay silent
   */
  <T> SortedMap<String, T> askAll(SiteMessage.Question question, Class<T> type) {
    SortedMap<String, T> answers = new TreeMap<>();
    Map<String, List<String>> sitesByReason = new LinkedHashMap<>();
    boolean isOfData = false;
    for (Map.Entry<String, SiteCalls.Response> each : ask(names(), question, READING).entrySet()) {
      SiteCalls.Response response = each.getValue();
      Optional<String> objection = objection(each.getKey(), response, type);
      if (objection.isEmpty()) {
        answers.put(each.getKey(), response.as(type).orElseThrow());
      } else {
        sitesByReason
            .computeIfAbsent(objection.get(), reason -> new ArrayList<>())
            .add(each.getKey());
        isOfData |= response.isOfData();
      }
    }
    if (sitesByReason.isEmpty()) {
      return answers;
    }
    String reasons =
        sitesByReason.entrySet().stream()
            .map(reason -> named(reason.getValue()) + ": " + reason.getKey())
            .collect(Collectors.joining("; "));
    throw new RunFailedException(
        "the run cannot start: " + reasons, null, isOfData ? ExitCode.DATA : ExitCode.FAILED);
  }

  private static String named(List<String> sites) {
    return (sites.size() == 1 ? "site " : "sites ") + String.join(", ", sites);
  }

  private static Optional<String> objection(
      String name, SiteCalls.Response response, Class<?> type) {
    if (response.as(type).isEmpty()) {
      return Optional.of(
          response.refusal().isEmpty() ? "no answer" : SitesText.plain(response.refusal()));
    }
    return response.site().equals(name)
        ? Optional.empty()
        : Optional.of("it answers with the certificate of " + response.site());
  }

  /**
   * Waits for the sites' outcomes.
   *
   * @param timeout how long the sites may take to mix and evaluate their models
   * @param missing receives the name of each site without an outcome, and the reason
   */
  SortedMap<String, SiteMessage.Outcome> collect(
      String runId, Duration timeout, BiConsumer<String, String> missing) {
    SortedMap<String, SiteMessage.Outcome> outcomes = new TreeMap<>();
    Set<String> waiting = new TreeSet<>(names());
    long untilMs = SystemEpochClock.INSTANCE.time() + timeout.toMillis();
    while (!waiting.isEmpty() && SystemEpochClock.INSTANCE.time() < untilMs) {
      new SleepingMillisIdleStrategy(POLL_MS).idle();
      ask(waiting, new SiteMessage.GetOutcome(runId), ANSWERING)
          .forEach(
              (name, response) -> {
                // A site that is still at work answers, with its name, that it has nothing yet.
                boolean isAtWork =
                    !response.site().isEmpty() && response.as(SiteMessage.Outcome.class).isEmpty();
                if (!isAtWork) {
                  waiting.remove(name);
                  objection(name, response, SiteMessage.Outcome.class)
                      .ifPresentOrElse(
                          reason -> missing.accept(name, reason),
                          () -> outcomes.put(name, (SiteMessage.Outcome) response.content()));
                }
              });
    }
    waiting.forEach(name -> missing.accept(name, "none after " + timeout.toSeconds() + " s"));
    return outcomes;
  }

  private Map<String, SiteCalls.Response> ask(
      Set<String> sites, SiteMessage.Question question, Duration timeout) {
    Map<String, CompletableFuture<SiteCalls.Response>> asked = new TreeMap<>();
    sites.forEach(name -> asked.put(name, calls.ask(addresses.get(name), question, timeout)));
    Map<String, SiteCalls.Response> responses = new TreeMap<>();
    asked.forEach((name, response) -> responses.put(name, response.join()));
    return responses;
  }
}

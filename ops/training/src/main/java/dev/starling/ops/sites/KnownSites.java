package dev.starling.ops.sites;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.site.FederationStatus;
import dev.starling.cluster.site.Party;
import dev.starling.cluster.site.SiteClient;
import dev.starling.federation.SiteFault;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.text.FactList;
import dev.starling.site.Answer;
import dev.starling.site.Answer.KnownSite;
import dev.starling.site.Question;
import dev.starling.site.SiteGauges;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The sites of a federation, found by asking one site and then all that it lists. Blocks. Not
 * thread-safe.
 */
public final class KnownSites implements AutoCloseable {
  private final SiteClient client;
  private final SortedMap<String, KnownSite> byAddress = new TreeMap<>();
  private final Map<String, Answer> answers = new TreeMap<>();

  /**
   * Connects to one site, and looks for the others.
   *
   * @throws NodeException if no site of the federation answers at {@code contact}
   */
  public KnownSites(Party self, HostPort contact) {
    client = new SiteClient(self);
    try {
      KnownSite first = client.identify(contact);
      byAddress.put(first.address(), first);
      refresh();
    } catch (RuntimeException fault) {
      client.close();
      throw fault;
    }
  }

  SiteClient client() {
    return client;
  }

  /**
   * Asks all sites anew. A site to which no other is connected is not tried, so that a site that is
   * away costs no time.
   *
   * @throws NodeException if none answers
   */
  public void refresh() {
    List<KnownSite> next = byAddress.values().stream().filter(KnownSite::isConnected).toList();
    SortedMap<String, KnownSite> found = new TreeMap<>();
    Map<String, Answer> fresh = new TreeMap<>();
    while (!next.isEmpty()) {
      Map<KnownSite, CompletableFuture<Answer>> asked = new LinkedHashMap<>();
      next.forEach(site -> asked.put(site, client.ask(site, new Question.GetStatus())));
      asked.forEach((site, answer) -> fresh.put(site.address(), answer.join()));
      for (KnownSite site : next) {
        if (fresh.get(site.address()) instanceof Answer.Status status) {
          found.put(site.address(), site);
          status
              .others()
              .forEach(other ->
                  found.merge(
                      other.address(), other, (old, again) -> old.isConnected() ? old : again));
        }
      }
      next =
          found.values().stream()
              .filter(site -> site.isConnected() && !fresh.containsKey(site.address()))
              .toList();
    }
    if (found.isEmpty()) {
      throw new NodeException(
          "no site answers: " + SitesText.fault(fresh.values().iterator().next()).text());
    }
    byAddress.clear();
    withoutWrongAddresses(found.values(), fresh)
        .forEach(site -> byAddress.put(site.address(), site));
    answers.clear();
    answers.putAll(fresh);
  }

  /**
   * Removes the other addresses of a site that has answered, or is connected, at one address. A
   * site that has moved is listed at its old address for a while, and any site can list a wrong
   * one.
   *
   * @param answers by address
   */
  static List<KnownSite> withoutWrongAddresses(
      Collection<KnownSite> listed, Map<String, Answer> answers) {
    Predicate<KnownSite> hasAnswered = site -> answers.get(site.address()) instanceof Answer.Status;
    return preferring(preferring(listed, hasAnswered), KnownSite::isConnected);
  }

  private static List<KnownSite> preferring(
      Collection<KnownSite> listed, Predicate<KnownSite> isPreferred) {
    Set<String> names =
        listed.stream().filter(isPreferred).map(KnownSite::name).collect(Collectors.toSet());
    return listed.stream()
        .filter(site -> isPreferred.test(site) || !names.contains(site.name()))
        .toList();
  }

  /** Returns all sites, also those to which no other is connected now. */
  public List<KnownSite> all() {
    return List.copyOf(byAddress.values());
  }

  /** Returns why this machine got no status from a site that others reach; empty if it got one. */
  Optional<SiteFault> fault(KnownSite site) {
    return Optional.ofNullable(answers.get(site.address()))
        .filter(answer -> !(answer instanceof Answer.Status))
        .map(SitesText::fault);
  }

  /**
   * Returns, by name, the sites that are known only from the refusals of others, and those others.
   */
  SortedMap<String, List<String>> excluded() {
    SortedMap<String, List<String>> excluded = new TreeMap<>();
    for (KnownSite site : all()) {
      if (answers.get(site.address()) instanceof Answer.Status status) {
        status
            .excluded()
            .forEach(
                name -> excluded.computeIfAbsent(name, any -> new ArrayList<>()).add(site.name()));
      }
    }
    all().forEach(site -> excluded.remove(site.name()));
    return excluded;
  }

  /** Returns the sites' answers at the last {@link #refresh}. */
  public ClusterStatus status() {
    List<KnownSite> sites =
        all().stream()
            .map(site ->
                new KnownSite(
                    site.name(), site.address(), site.isConnected() && fault(site).isEmpty()))
            .toList();
    List<Answer.Status> statuses =
        answers.values().stream()
            .filter(Answer.Status.class::isInstance)
            .map(Answer.Status.class::cast)
            .toList();
    return FederationStatus.of(sites, statuses, SiteGauges.NONE);
  }

  /**
   * Asks every site that is in a run to stop it, which a site does for the run's submitter only.
   *
   * @return the ids of the runs that stop; empty if no run is in progress
   * @throws RunFailedException if every site refuses
   */
  public SortedSet<String> stopRuns() {
    SortedSet<String> stopped = new TreeSet<>();
    SortedSet<String> refusals = new TreeSet<>();
    for (KnownSite site : all()) {
      if (answers.get(site.address()) instanceof Answer.Status status
          && !status.runId().isEmpty()) {
        Answer answer = client.ask(site, new Question.StopRun(status.runId())).join();
        if (answer instanceof Answer.Done) {
          stopped.add(FactList.printable(status.runId()));
        } else {
          refusals.add("run " + status.runId() + " goes on: " + SitesText.fault(answer).text());
        }
      }
    }
    if (stopped.isEmpty() && !refusals.isEmpty()) {
      throw new RunFailedException(FactList.printable(String.join("; ", refusals)), null);
    }
    return stopped;
  }

  /**
   * Shuts a site down.
   *
   * @throws RunFailedException with the site's refusal
   */
  public void stopSite(String name, String address) {
    Answer answer =
        client.ask(new KnownSite(name, address, true), new Question.StopSite(name)).join();
    if (!(answer instanceof Answer.Done)) {
      throw new RunFailedException(
          FactList.printable("site " + name + ": " + SitesText.fault(answer).text()), null);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}

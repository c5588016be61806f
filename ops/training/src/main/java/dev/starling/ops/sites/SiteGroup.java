package dev.starling.ops.sites;

import dev.starling.cluster.site.SiteClient;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteRequest;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.text.FactList;
import dev.starling.site.Answer;
import dev.starling.site.Answer.KnownSite;
import dev.starling.site.Question;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/**
 * The selected sites that are still in a request. Puts a question to all at once, waits for those
 * that are away or await approval, and leaves out those that refuse as far as the selection allows.
 * Blocks. Not thread-safe.
 */
final class SiteGroup {
  private static final long RETRY_MS = 1_000;

  private final SiteClient client;
  private final SiteSelection selection;
  private final SitesOutput output;
  private final String failure;
  private int required;
  private final SortedMap<String, KnownSite> sites = new TreeMap<>();
  private final SortedMap<String, SiteFault> leftOut = new TreeMap<>();

  /**
   * @param needsAll whether one site's refusal ends the request, unless the selection says
   *     otherwise
   * @param failure the first words of an error
   * @throws RunFailedException if too few sites can be reached
   */
  SiteGroup(
      KnownSites known,
      SiteSelection selection,
      boolean needsAll,
      String failure,
      SitesOutput output) {
    client = known.client();
    this.selection = selection;
    this.output = output;
    this.failure = failure;
    SortedMap<String, SiteFault> faults = new TreeMap<>();
    selection.names().forEach(name -> faults.put(name, unknown(known)));
    known
        .excluded()
        .forEach((name, refusers) -> {
          String reason =
              "rule peers: it is excluded by %s, and has no link with any other site"
                  .formatted(SitesText.named(refusers.stream().sorted().toList()));
          if (selection.names().isEmpty()) {
            output.warn("site " + name + " does not take part: " + reason);
          }
          faults.replace(name, new SiteFault(SiteFault.REFUSED, reason));
        });
    for (KnownSite site :
        known.all().stream().filter(each -> selection.includes(each.name())).toList()) {
      if (!site.isConnected() && selection.names().isEmpty()) {
        output.warn("site " + site.name() + " is not asked: no other site is connected to it");
      } else if (sites.put(site.name(), site) != null) {
        throw new RunFailedException(
            FactList.printable(
                "%s: two sites are called %s: each needs a name of its own"
                    .formatted(failure, site.name())),
            null);
      } else {
        faults.remove(site.name());
        known.fault(site).ifPresent(fault -> faults.put(site.name(), closed(fault)));
      }
    }
    boolean isStrict = needsAll || !selection.names().isEmpty();
    int asked = selection.names().isEmpty() ? sites.size() : selection.names().size();
    required = selection.minSites() > 0 ? selection.minSites() : isStrict ? asked : 1;
    leaveOut(faults);
  }

  private static SiteFault unknown(KnownSites known) {
    String names =
        known.all().stream().map(KnownSite::name).sorted().collect(Collectors.joining(", "));
    return new SiteFault(SiteFault.UNREACHABLE, "there is no such site; the sites are " + names);
  }

  private static SiteFault closed(SiteFault fault) {
    return fault.hasKind(SiteFault.UNREACHABLE)
        ? new SiteFault(
            fault.kind(),
            "other sites reach it, but it cannot be reached from this machine: %s; open its TCP port, or use a VPN hub: see %s"
                .formatted(fault.text(), SiteClient.VPN_PAGE))
        : fault;
  }

  /** Returns the sites that are still in, in alphabetical order. */
  List<KnownSite> sites() {
    return List.copyOf(sites.values());
  }

  /** Returns the sites that are still in, without their rows. */
  List<SiteRequest.Participant> participants() {
    return sites.values().stream()
        .map(site -> new SiteRequest.Participant(site.name(), site.address(), 0))
        .toList();
  }

  /** Returns the sites that were left out, and why. */
  SortedMap<String, SiteFault> leftOut() {
    return leftOut;
  }

  /** Returns whether a site can be left out without ending the request. */
  boolean canSpareOne() {
    return sites.size() > required;
  }

  /**
   * Goes on without some sites.
   *
   * @throws RunFailedException with all reasons, if too few sites remain
   */
  void leaveOut(Map<String, SiteFault> faults) {
    sites.keySet().removeAll(faults.keySet());
    leftOut.putAll(faults);
    if (sites.size() >= required) {
      faults.forEach(
          (site, fault) -> output.warn("site " + site + " does not take part: " + fault.text()));
      return;
    }
    Map<String, List<String>> sitesByReason = new LinkedHashMap<>();
    leftOut.forEach((site, fault) ->
        sitesByReason.computeIfAbsent(fault.text(), any -> new ArrayList<>()).add(site));
    List<String> parts = new ArrayList<>();
    sitesByReason.forEach((reason, names) -> parts.add(SitesText.named(names) + ": " + reason));
    if (selection.minSites() > 0) {
      parts.add("--min-sites is %d, and %d can take part".formatted(required, sites.size()));
    } else if (!sites.isEmpty()) {
      parts.add(
          "to go on without %s, add --only-sites %s or --min-sites %d"
              .formatted(
                  leftOut.size() == 1 ? "that site" : "those sites",
                  String.join(",", sites.keySet()),
                  sites.size()));
    }
    boolean isOfData = leftOut.values().stream().anyMatch(fault -> fault.hasKind(SiteFault.DATA));
    throw SitesText.failure(
        failure + ": " + String.join("; ", parts), isOfData ? ExitCode.DATA : ExitCode.FAILED);
  }

  /**
   * Returns the answers of the sites that remain, by name.
   *
   * @throws RunFailedException as {@link #leaveOut}
   */
  <T extends Answer> SortedMap<String, T> askAll(Question.WithRequest question, Class<T> type) {
    SortedMap<String, T> answers = new TreeMap<>();
    SortedMap<String, Answer> open = new TreeMap<>();
    Set<String> waiting = new TreeSet<>(sites.keySet());
    long untilNs =
        SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.SECONDS.toNanos(selection.waitSeconds());
    while (true) {
      open.clear();
      SortedMap<String, SiteFault> faults = new TreeMap<>();
      ask(waiting, question)
          .forEach((site, answer) -> {
            if (type.isInstance(answer)) {
              answers.put(site, type.cast(answer));
            } else if (SitesText.fault(answer).mayPass()) {
              open.put(site, answer);
            } else {
              faults.put(site, SitesText.fault(answer));
            }
          });
      boolean isEnough = selection.minSites() > 0 && answers.size() >= required;
      if (isEnough || SystemNanoClock.INSTANCE.nanoTime() - untilNs > 0) {
        open.forEach((site, answer) -> faults.put(site, SitesText.fault(answer)));
        open.clear();
      }
      leaveOut(faults);
      if (open.isEmpty()) {
        return answers;
      }
      open.forEach((site, answer) ->
          output.noteOnce(
              "waiting for up to %d s for site %s to answer request %s: %s"
                  .formatted(
                      selection.waitSeconds(),
                      site,
                      question.request().runId(),
                      SitesText.fault(answer).text())));
      waiting.retainAll(open.keySet());
      new SleepingMillisIdleStrategy(RETRY_MS).idle();
    }
  }

  /** Puts a question to all sites that are still in, and repeats it while none can be reached. */
  SortedMap<String, Answer> askUntilOneAnswers(Question question) {
    long untilNs =
        SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.SECONDS.toNanos(selection.waitSeconds());
    SortedMap<String, Answer> answers = ask(question);
    while (answers.values().stream().allMatch(answer -> SitesText.fault(answer).mayPass())
        && SystemNanoClock.INSTANCE.nanoTime() - untilNs < 0) {
      output.noteOnce("no site answers: waiting for up to %d s".formatted(selection.waitSeconds()));
      new SleepingMillisIdleStrategy(RETRY_MS).idle();
      answers = ask(question);
    }
    return answers;
  }

  /** Puts a question to all sites that are still in, once. */
  SortedMap<String, Answer> ask(Question question) {
    return ask(sites.keySet(), question);
  }

  private SortedMap<String, Answer> ask(Set<String> names, Question question) {
    Map<String, CompletableFuture<Answer>> asked = new TreeMap<>();
    names.forEach(name -> asked.put(name, client.ask(sites.get(name), question)));
    SortedMap<String, Answer> answers = new TreeMap<>();
    asked.forEach((name, answer) -> answers.put(name, answer.join()));
    return answers;
  }
}

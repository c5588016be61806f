package dev.starling.ops.sites;

import dev.starling.cluster.NodeException;
import dev.starling.federation.Participation;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteRequest;
import dev.starling.site.Answer;
import dev.starling.site.Answer.KnownSite;
import dev.starling.site.ModelChoice;
import dev.starling.site.Question;
import dev.starling.site.SiteState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Follows a run by asking each of its sites for the results, until no site that works is left to
 * wait for. A site that is away delays no other. Blocks. Not thread-safe.
 *
 * <p>A run seems to be over once a model is confirmed, once the run is stopped, or once a model has
 * arrived and only one site is still working.
 *
 * <p>From then on the follower waits for ten more minutes, or for as long as it has already
 * followed the run, so that one site cannot keep it waiting for ever.
 */
final class SitesFollower {
  private static final long POLL_MS = 200;

  /** Each answer lists all sites, so many sites are asked less often. */
  private static final long POLL_MS_PER_SITE = 50;

  private static final long MAX_POLL_MS = 1_000;
  private static final long PROGRESS_NS = 2_000_000_000;

  /** After the last site that works has ended, the time in which the others may still answer. */
  private static final long GRACE_NS = 10_000_000_000L;

  /** The least time to wait for a site that says it works, once the run seems to be over. */
  private static final long LATE_SITE_NS =
      TimeUnit.SECONDS.toNanos(SiteRequest.DEFAULT_WAIT_SECONDS);

  private final KnownSites known;
  private final Set<String> founders;
  private final String runId;
  private final SitesOutput output;
  private final SortedMap<String, Followed> sites = new TreeMap<>();
  private final Set<String> sought = new HashSet<>();
  private long waitNs;
  private long shownNs;
  private boolean isWaitingShown;
  private boolean hasConfirmedModel;

  /** The open question for the other sites' addresses; null if there is none. */
  private CompletableFuture<Answer> addresses;

  /**
   * The latest of one site.
   *
   * @param answer an outcome, a state or a failure
   * @param view the site's latest view of all who take part; empty if it has sent none
   * @param silences how often the site did not answer
   */
  record Latest(Answer answer, List<Participation> view, int silences) {}

  private static final class Followed {
    private KnownSite site;

    /** Null while no question is open. */
    private CompletableFuture<Answer> open;

    private boolean isStopping;
    private boolean hasStopped;
    private long answeredNs;
    private boolean hasAnswered;
    private Latest latest = new Latest(new Answer.Failure(SiteFault.NONE), List.of(), 0);

    private Followed(KnownSite site) {
      this.site = site;
    }

    private boolean isSilent() {
      return SitesText.fault(latest.answer).hasKind(SiteFault.UNREACHABLE);
    }

    private boolean isSettled() {
      return latest.answer instanceof Answer.Outcome
          || Stream.of(SiteFault.REFUSED, SiteFault.DAMAGED, SiteFault.UNKNOWN_FORMAT)
              .anyMatch(SitesText.fault(latest.answer)::hasKind);
    }
  }

  /**
   * @param founders the sites that started the run; empty if they are not known
   * @param waitSeconds how long to wait if no site answers; 0 if the run may not exist
   */
  SitesFollower(
      KnownSites known,
      List<KnownSite> first,
      String runId,
      Set<String> founders,
      int waitSeconds,
      SitesOutput output) {
    this.known = known;
    this.runId = runId;
    this.founders = founders;
    this.output = output;
    waitNs = TimeUnit.SECONDS.toNanos(waitSeconds);
    first.forEach(site -> sites.put(site.name(), new Followed(site)));
  }

  /**
   * Returns the last of every site that was asked, by name.
   *
   * @param isStopRequested whether the sites should be told to end the training
   */
  SortedMap<String, Latest> follow(BooleanSupplier isStopRequested) {
    long workedNs = SystemNanoClock.INSTANCE.nanoTime();
    long startNs = workedNs;
    long inProgressNs = workedNs;
    shownNs = workedNs;
    while (true) {
      if (isStopRequested.getAsBoolean()) {
        output.noteOnce(
            "stopping the run; its results stay available with starling fetch " + runId);
      }
      sites.values().forEach(site -> poll(site, isStopRequested.getAsBoolean()));
      long nowNs = SystemNanoClock.INSTANCE.nanoTime();
      findJoiners();
      findMoved();
      boolean seemsOver =
          hasConfirmedModel || isStopRequested.getAsBoolean() || hasOneStraggler(credible());
      inProgressNs = seemsOver ? inProgressNs : nowNs;
      // A site's baseline may take as long as the training did.
      boolean isWorking =
          isAnyWorking() && nowNs - inProgressNs < Math.max(LATE_SITE_NS, inProgressNs - startNs);
      if (isWorking) {
        workedNs = nowNs;
        showProgress(nowNs);
      }
      boolean hasOutcome = !answers(Answer.Outcome.class).isEmpty();
      long patienceNs = hasOutcome || isStopRequested.getAsBoolean() ? GRACE_NS : waitNs;
      boolean haveAllAnswered = sites.values().stream().allMatch(site -> site.hasAnswered);
      if (!isWorking && haveAllAnswered && (areAllSettled() || nowNs - workedNs >= patienceNs)) {
        return latest();
      }
      long pauseMs = Math.min(MAX_POLL_MS, sites.size() * POLL_MS_PER_SITE);
      new SleepingMillisIdleStrategy(Math.max(POLL_MS, pauseMs)).idle();
    }
  }

  /**
   * Returns whether a site has sent a model, and at most one says that it is still in the run. That
   * one may be lying, and must not withhold an unconfirmed model forever.
   */
  static boolean hasOneStraggler(Collection<Latest> sites) {
    return sites.stream().filter(latest -> latest.answer instanceof Answer.Running).count() <= 1
        && sites.stream()
            .anyMatch(latest ->
                latest.answer instanceof Answer.Outcome outcome && outcome.mean().isReleased());
  }

  private SortedMap<String, Latest> latest() {
    SortedMap<String, Latest> latest = new TreeMap<>();
    sites.forEach((name, site) -> latest.put(name, site.latest));
    return latest;
  }

  /** Returns the views of the sites that have spoken of the run. */
  private static Map<String, List<Participation>> views(Map<String, Latest> sites) {
    Map<String, List<Participation>> views = new TreeMap<>();
    sites.forEach((name, latest) -> {
      if (latest.answer instanceof Answer.Outcome
          || latest.answer instanceof Answer.Running
          || !latest.view.isEmpty()) {
        views.put(name, latest.view);
      }
    });
    return views;
  }

  /** Compares the outcomes among the sites' answers. */
  static ModelChoice choose(Map<String, Latest> sites, Set<String> founders) {
    Map<String, Answer.Outcome> outcomes = new TreeMap<>();
    sites.forEach((name, latest) -> {
      if (latest.answer instanceof Answer.Outcome outcome) {
        outcomes.put(name, outcome);
      }
    });
    return new ModelChoice(outcomes, views(sites), founders);
  }

  /** Returns the latest of the sites, without those that speak of the run but took no part. */
  private Collection<Latest> credible() {
    SortedMap<String, Latest> latest = latest();
    latest.keySet().removeAll(ModelChoice.outsiders(views(latest), founders));
    return latest.values();
  }

  private void poll(Followed site, boolean isStopRequested) {
    if (site.open != null && site.open.isDone()) {
      Answer answer = site.open.join();
      site.open = null;
      site.answeredNs = SystemNanoClock.INSTANCE.nanoTime();
      if (site.isStopping && !SitesText.fault(answer).mayPass()) {
        site.hasStopped = true;
      } else {
        take(site, answer);
      }
    }
    if (site.open == null && !site.isSettled()) {
      site.isStopping =
          isStopRequested && !site.hasStopped && site.latest.answer instanceof Answer.Running;
      site.open =
          known
              .client()
              .ask(
                  site.site,
                  site.isStopping ? new Question.StopRun(runId) : new Question.GetOutcome(runId));
    }
  }

  private void take(Followed site, Answer answer) {
    site.hasAnswered = true;
    Latest before = site.latest;
    boolean isSilent = SitesText.fault(answer).hasKind(SiteFault.UNREACHABLE);
    if (isSilent != site.isSilent() && !before.view.isEmpty()) {
      output.note("site " + site.site.name() + (isSilent ? " does not answer" : " answers again"));
    }
    List<Participation> view = before.view;
    if (answer instanceof Answer.Running running) {
      view = running.sites();
      waitNs = TimeUnit.SECONDS.toNanos(running.waitSeconds());
      if (!running.state().fault().isNone()) {
        output.warn("site " + site.site.name() + ": " + running.state().fault().text());
      }
    } else if (answer instanceof Answer.Outcome outcome) {
      view = outcome.sites();
    }
    site.latest = new Latest(answer, view, before.silences + (isSilent ? 1 : 0));
    if (answer instanceof Answer.Outcome && !hasConfirmedModel) {
      hasConfirmedModel = choose(latest(), founders).isConfirmed();
    }
  }

  /** Returns the names of the sites that any site counts as taking part. */
  private Set<String> participants() {
    return credible().stream()
        .flatMap(latest -> latest.view.stream())
        .map(Participation::site)
        .collect(Collectors.toSet());
  }

  private void findJoiners() {
    for (String name : participants()) {
      if (!sites.containsKey(name) && sought.add(name)) {
        try {
          known.refresh();
        } catch (NodeException silent) {
          sought.remove(name);
        }
        known.all().stream()
            .filter(site -> site.name().equals(name))
            .forEach(site -> sites.put(name, new Followed(site)));
        if (sites.containsKey(name)) {
          output.noteOnce("site " + name + " has joined the run");
        }
      }
    }
  }

  /**
   * Asks a site that answers where the silent ones are, since a site may restart at another
   * address.
   */
  private void findMoved() {
    if (addresses != null && addresses.isDone()) {
      if (addresses.join() instanceof Answer.Status status) {
        status.others().stream()
            .filter(other -> other.isConnected() && sites.containsKey(other.name()))
            .filter(other -> sites.get(other.name()).isSilent())
            .forEach(other -> sites.get(other.name()).site = other);
      }
      addresses = null;
    }
    if (addresses == null && sites.values().stream().anyMatch(Followed::isSilent)) {
      addresses =
          sites.values().stream()
              .filter(site -> !site.isSilent())
              .findFirst()
              .map(site -> known.client().ask(site.site, new Question.GetStatus()))
              .orElse(null);
    }
  }

  private <T> List<T> answers(Class<T> type) {
    return credible().stream()
        .map(Latest::answer)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  /**
   * Once a model is confirmed, a site that waits for the others is no reason to wait here too. A
   * fault may never pass.
   */
  private boolean isAnyWorking() {
    return answers(Answer.Running.class).stream()
        .map(running -> running.state().phase())
        .filter(phase -> phase != SiteState.Phase.FAULT)
        .anyMatch(phase ->
            !hasConfirmedModel
                || phase == SiteState.Phase.TRAINING
                || phase == SiteState.Phase.REPORTING);
  }

  private boolean areAllSettled() {
    Set<String> participants = participants();
    return !participants.isEmpty()
        && sites.values().stream()
            .allMatch(site -> site.isSettled() || !participants.contains(site.site.name()));
  }

  private void showProgress(long nowNs) {
    if (nowNs - shownNs < PROGRESS_NS) {
      return;
    }
    shownNs = nowNs;
    List<SiteState> all = new ArrayList<>();
    List<SiteState> states = new ArrayList<>();
    for (Followed site : sites.values()) {
      if (site.latest.answer instanceof Answer.Running running) {
        all.add(running.state());
        if (nowNs - site.answeredNs < PROGRESS_NS) {
          states.add(running.state());
        }
      }
    }
    List<SiteState> training =
        states.stream().filter(state -> state.phase() == SiteState.Phase.TRAINING).toList();
    boolean isWaiting =
        training.isEmpty()
            && states.stream().anyMatch(state -> state.phase() == SiteState.Phase.WAITING);
    if (isWaiting && !isWaitingShown) {
      output.note(
          "too few sites can exchange models: run %s waits for up to %d s, and takes no step meanwhile"
              .formatted(runId, TimeUnit.NANOSECONDS.toSeconds(waitNs)));
    }
    isWaitingShown = isWaiting;
    if (!training.isEmpty()) {
      output.showProgress(SitesText.progress(training, all));
    }
  }
}

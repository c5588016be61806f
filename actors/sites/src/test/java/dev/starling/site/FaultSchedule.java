package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.SiteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Draws the sites of a federation, their policies, a run of 10 s, and the faults that befall it.
 */
final class FaultSchedule {
  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");

  /** Moments of the final vote, by the message that a site sends at each. */
  private static final List<Predicate<RunMessage>> MOMENTS =
      List.of(
          message ->
              message instanceof RunMessage.Heartbeat beat && !beat.state().endCause().isEmpty(),
          message -> message instanceof RunMessage.FinalModel,
          message -> message instanceof RunMessage.Heartbeat beat && !beat.state().vote().isEmpty(),
          message -> message instanceof RunMessage.Mean,
          message -> message instanceof RunMessage.Heartbeat beat && beat.state().hasMean());

  private final VirtualFederation federation;
  private final Random random;
  private final boolean healsInTime;
  private boolean hasStopped;

  /** Sets the federation up, and starts all sites but those that join later. */
  FaultSchedule(VirtualFederation federation, boolean isTabular) {
    this.federation = federation;
    random = federation.random;
    healsInTime = chance(0.6);
    federation.latencyNs = VirtualClock.nanos(random.nextDouble(0.001, 0.15));
    federation.maxWorkSeconds = chance(0.2) ? 1 : 0.05;
    federation.lossProbability = chance(0.3) ? 0.03 : 0;
    federation.bytesPerSecond = chance(0.05) ? 20_000 : 0;
    ScriptedSubmitter submitter = federation.submitter;
    submitter.skipsQuestions = chance(0.9);
    submitter.waitSeconds = healsInTime ? 60 : SiteRequest.MIN_WAIT_SECONDS;
    if (isTabular) {
      submitter.askForTabular();
      submitter.declaresSchema = chance(0.5);
    } else if (chance(0.25)) {
      submitter.askForPrivacy();
    } else {
      submitter.declaresSchema = chance(0.9);
      if (chance(0.15)) {
        submitter.settings.put("run.patience", "1000");
      }
    }
    List<String> names = NAMES.subList(0, pick(List.of(2, 2, 3, 3, 3, 3, 4, 4, 5, 6)));
    if (names.size() > 2 && chance(0.15)) {
      submitter.selected = allButOne(names);
    }
    int minSites = random.nextInt(2, Math.min(4, names.size()) + 1);
    int late = names.size() > minSites && chance(0.4) ? random.nextInt(names.size()) : -1;
    for (String name : names) {
      String policy = policy(minSites, names);
      // With one table for all, a site would validate on rows that the others train on.
      VirtualSite site =
          isTabular ? federation.addWithNoisyRows(name, policy, 200) : federation.add(name, policy);
      if (names.indexOf(name) != late) {
        site.start();
      }
    }
  }

  private String policy(int minSites, List<String> names) {
    List<String> lines = new ArrayList<>(List.of("min-steps = 3"));
    lines.add("min-sites = " + (chance(0.9) ? minSites : random.nextInt(2, 5)));
    if (chance(federation.submitter.isPrivate() ? 0.5 : 0.03)) {
      lines.add("privacy { epsilon = 1, delta = 1e-5 }");
    }
    if (federation.submitter.isTabular()) {
      lines.add(chance(0.9) ? "models = [tabular]" : "models = [mlp]");
      lines.add("release.statistics = " + chance(0.9));
      lines.add("release.verdict = " + chance(0.5));
    }
    if (chance(0.2)) {
      lines.add("release.scores = false");
    }
    if (chance(0.1)) {
      lines.add("peers = " + (chance(0.6) ? names : allButOne(names)));
    }
    if (chance(0.1)) {
      lines.add(chance(0.6) ? "submitters = [alice, bob]" : "submitters = [bob]");
    }
    return String.join(", ", lines);
  }

  private List<String> allButOne(List<String> names) {
    String without = pick(names);
    return names.stream().filter(name -> !name.equals(without)).toList();
  }

  /** Returns whether all outages together are shorter than the run's wait. */
  boolean healsInTime() {
    return healsInTime;
  }

  boolean hasStopped() {
    return hasStopped;
  }

  /** Schedules the faults, from the start of the run. */
  void begin() {
    VirtualClock clock = federation.clock;
    federation.sites().stream()
        .filter(site -> !site.isUp())
        .forEach(site -> clock.after(random.nextDouble(12), site::start));
    for (int faults = random.nextInt(5); faults > 0; faults--) {
      clock.after(random.nextDouble(12), () -> strike(pick(federation.sites())));
    }
    for (int faults = random.nextInt(3); faults > 0; faults--) {
      aimAt(pick(MOMENTS));
    }
    if (federation.submitter.isTabular() && chance(0.5)) {
      aimAt(FaultSchedule::spreadsAnneal);
    }
    if (chance(0.1)) {
      clock.after(
          random.nextDouble(12),
          () -> {
            hasStopped = true;
            federation.submitter.stop();
          });
    }
    Question prying =
        chance(0.5)
            ? new Question.GetOutcome(VirtualFederation.RUN)
            : new Question.StopRun(VirtualFederation.RUN);
    clock.after(
        random.nextDouble(20),
        () ->
            pick(federation.sites())
                .ask(
                    Caller.submitter("bob"),
                    prying,
                    answer -> assertThat(answer).isInstanceOf(Answer.Failure.class)));
  }

  /** Strikes once, while such a message is in flight or just after it has arrived. */
  private void aimAt(Predicate<RunMessage> moment) {
    int[] toSkip = {random.nextInt(4)};
    federation.onSend =
        federation.onSend.andThen((sender, message) -> {
          if (moment.test(message) && toSkip[0]-- == 0) {
            federation.clock.after(
                random.nextDouble(2e-9 * federation.latencyNs),
                () -> strike(chance(0.7) ? sender : pick(federation.sites())));
          }
        });
  }

  private void strike(VirtualSite site) {
    double seconds = random.nextDouble(0.1, chance(0.3) ? 2 : healsInTime ? 12 : 25);
    List<VirtualSite> others =
        federation.sites().stream().filter(other -> !other.equals(site)).toList();
    switch (random.nextInt(8)) {
      case 0 -> federation.cutOff(List.of(site), seconds);
      case 1 ->
          federation.cutOff(
              federation.sites().stream().filter(any -> chance(0.5)).toList(), seconds);
      case 2 -> federation.cutLink(site, pick(others), seconds);
      case 3 -> federation.cutDirection(site, pick(others), seconds);
      case 4 -> site.fillDiskFor(seconds);
      case 5 ->
          federation.sites().stream()
              .filter(any -> chance(0.6))
              .forEach(any -> any.crashFor(seconds));
      default -> site.crashFor(seconds);
    }
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static boolean spreadsAnneal(RunMessage message) {
    return message instanceof RunMessage.Heartbeat beat
        && beat.state().marks().stream().anyMatch(marks -> marks.anneal().isPresent());
  }
}

package dev.starling.site;

import static java.util.Comparator.comparingDouble;
import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSplit;
import dev.starling.data.Scale;
import dev.starling.federation.Participation;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.SiteProgress;
import dev.starling.measure.ValidationPoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs federations through seeded schedules of faults. {@link SiteMonitor} checks each release and
 * each step as it happens, and this class checks how the runs end, also if one site has a {@link
 * Misbehaviour}. A failure prints its seed and its trace.
 */
class SiteSchedulesTest {
  /** The best possible log loss on the noisy tables is about 0.36, and a constant has 0.69. */
  private static final double MAX_LOSS = 0.55;

  @TempDir private static Path tables;

  /** How often each kind of end occurred, which shows that the schedules reach them all. */
  private final Map<String, Integer> ends = new TreeMap<>();

  @BeforeAll
  static void writeTables() throws IOException {
    MemoryDisk.writeTables(tables);
  }

  @Test
  @Tag("compute")
  void shouldKeepItsPromisesInThirtySchedules() {
    check(0, 30, this::run);

    assertThat(ends).containsKeys("model", "reason", "refused", "joined later");
  }

  @Test
  @Tag("long")
  void shouldKeepItsPromisesInAThousandSchedules() {
    check(1000, 1000, this::run);

    assertThat(ends).containsKeys("model", "reason", "refused", "joined later");
  }

  @Test
  @Tag("compute")
  void shouldLetNoFaultySiteDecideInThirtySchedules() {
    check(0, 30, this::runWithFaultySite);

    assertThat(ends).containsKeys("confirmed model", "no model", "faulty site named");
  }

  @Test
  @Tag("long")
  void shouldLetNoFaultySiteDecideInAThousandSchedules() {
    check(2000, 1000, this::runWithFaultySite);

    assertThat(ends)
        .containsKeys(
            "confirmed model", "unconfirmed model", "no model", "faulty site named", "outsider")
        .containsKeys(Stream.of(Misbehaviour.values()).map(Enum::name).toArray(String[]::new));
  }

  @Test
  @Tag("compute")
  void shouldKeepItsPromisesWithAPlateauInTwentySchedules() {
    check(0, 20, this::runTabular);

    assertThat(ends).containsKeys("model", "plateau");
  }

  @Test
  @Tag("long")
  void shouldKeepItsPromisesWithAPlateauInThreeHundredSchedules() {
    check(3000, 300, this::runTabular);

    assertThat(ends).containsKeys("model", "plateau", "reason", "refused", "joined later");
  }

  private void check(long firstSeed, int schedules, Consumer<VirtualFederation> run) {
    System.out.println("seeds " + firstSeed + " to " + (firstSeed + schedules - 1));
    List<AssertionError> failures = new ArrayList<>();
    for (long seed = firstSeed; seed < firstSeed + schedules; seed++) {
      try (VirtualFederation federation = new VirtualFederation(tables, seed)) {
        try {
          run.accept(federation);
        } catch (AssertionError | RuntimeException failure) {
          System.out.println("seed " + seed + " fails: " + failure + "\n" + federation.trace());
          failures.add(new AssertionError("seed " + seed + ": " + failure.getMessage(), failure));
        }
      }
    }
    System.out.println("ends: " + ends);
    if (!failures.isEmpty()) {
      throw new AssertionError(failures.size() + " schedules fail", failures.get(0));
    }
  }

  private void runTabular(VirtualFederation federation) {
    FaultSchedule schedule = new FaultSchedule(federation, true);
    run(federation, schedule);
    for (Answer.Outcome outcome : federation.submitter.outcomes.values()) {
      if (outcome.mean().isReleased()
          && outcome.curve().stream().anyMatch(curve -> curve.anneal().isPresent())) {
        double loss = federation.site(outcome.report().site()).saved().report().together().loss();
        if (loss < MAX_LOSS) {
          count("plateau");
          continue;
        }
        // Only rows on which even the true model misses the bound may choose a model that does.
        assertThat(trueLossOnValidationRows(federation))
            .as("the true model's validation loss, where the run's model has a loss of " + loss)
            .isGreaterThan(MAX_LOSS);
        PooledCurve curve = outcome.curve().get(0);
        assertThat(
                Collections.min(curve.points(), comparingDouble(ValidationPoint::loss)).updates())
            .isEqualTo(curve.bestUpdates());
        count("misleading validation rows");
      }
    }
  }

  /** Returns the loss of the tables' own model on the rows behind the pooled curve. */
  private static double trueLossOnValidationRows(VirtualFederation federation) {
    DoubleSummaryStatistics losses = new DoubleSummaryStatistics();
    for (VirtualSite site : federation.sites().stream().filter(VirtualSite::hasEntered).toList()) {
      AdmittedRun run =
          AdmittedRun.of(
              site.ports(),
              "alice",
              federation.submitter.request.withRunId("again"),
              site.saved().splitSeed(),
              site.saved().reading());
      DataSplit data = run.training().assembly(new float[0]).data();
      Scale age = data.schema().columns().get(0).scales().get(0);
      int ill = data.schema().target().classes().indexOf("yes");
      for (int row = 0; run.releasesLosses() && row < data.validation().size(); row++) {
        double risk = MemoryDisk.riskAt(age.undo(data.validation().feature(row, 0)));
        losses.accept(-StrictMath.log(data.validation().target(row) == ill ? risk : 1 - risk));
      }
    }
    return losses.getAverage();
  }

  private void run(VirtualFederation federation) {
    run(federation, new FaultSchedule(federation, false));
  }

  private void run(VirtualFederation federation, FaultSchedule schedule) {
    if (!federation.submitter.submit()) {
      assertThat(federation.sites()).noneMatch(VirtualSite::hasEntered);
      count("refused");
      return;
    }
    schedule.begin();
    federation.finish(400);
    List<VirtualSite> entered =
        federation.sites().stream().filter(VirtualSite::hasEntered).toList();
    entered.forEach(site -> checkEnd(federation, site));
    checkMeans(federation);
    if (schedule.healsInTime() && !schedule.hasStopped()) {
      for (VirtualSite site : entered) {
        if (entered.stream().noneMatch(other -> hasRecorded(other, site))) {
          // The mean is for those who took part, and this site entered after the others had ended.
          count("joined too late");
          continue;
        }
        FinalMix mean = federation.submitter.outcomes.get(site.name).mean();
        assertThat(mean.withheld()).as("the reason of " + site.name).isEmpty();
        assertThat(site.model()).isEqualTo(mean.theta());
      }
    }
    count(federation.submitter.means().isEmpty() ? "reason" : "model");
    if (entered.size() > federation.submitter.request.sites().size()) {
      count("joined later");
    }
  }

  /** Adds to the faults one site that misbehaves from some moment on, or answers as an outsider. */
  private void runWithFaultySite(VirtualFederation federation) {
    FaultSchedule schedule = new FaultSchedule(federation, false);
    if (!federation.submitter.submit()) {
      count("refused");
      return;
    }
    Random random = federation.random;
    VirtualSite faulty = federation.sites().get(random.nextInt(federation.sites().size()));
    Misbehaviour kind = Misbehaviour.values()[random.nextInt(Misbehaviour.values().length)];
    federation.faulty = faulty;
    double fromSeconds = random.nextDouble(16);
    federation.clock.after(
        fromSeconds,
        () -> {
          federation.trace(faulty.name + " " + kind);
          kind.begin(faulty, federation);
        });
    schedule.begin();
    federation.clock.run(fromSeconds);
    federation.finish(400);
    if (!faulty.hasEntered()) {
      List<Participation> view =
          federation.sites().stream()
              .map(site -> new Participation(site.name, SiteProgress.NONE, List.of(), 0))
              .toList();
      faulty.alterAnswer = any -> Misbehaviour.forgedOutcome(faulty.name, view);
    }
    count(faulty.hasEntered() ? kind.name() : "outsider");
    List<VirtualSite> honest =
        federation.sites().stream()
            .filter(site -> site.hasEntered() && !site.equals(faulty))
            .toList();
    for (VirtualSite site : honest) {
      checkEnd(federation, site);
      checkVotes(federation, site, honest);
    }
    assertThat(
            federation.clock.runUntil(
                () ->
                    federation.sites().stream()
                        .allMatch(site -> site.isUp() && site.disk.blockers == 0),
                60))
        .isTrue();
    checkChoice(federation, federation.submitter.fetch(), honest);
  }

  /** An honest site keeps no forged model, and releases only what enough honest sites voted for. */
  private static void checkVotes(
      VirtualFederation federation, VirtualSite site, List<VirtualSite> honest) {
    assertThat(Misbehaviour.isForged(site.model()))
        .as(site.name + " keeps a forged model")
        .isFalse();
    FinalMix result = site.saved().result();
    if (result.isReleased()) {
      int required =
          MeanAgreement.requiredVotes(result.sites().size(), federation.submitter.request.quorum());
      assertThat(honest)
          .as("the honest votes for the result of " + site.name)
          .filteredOn(voter -> Arrays.equals(voter.saved().vote().theta(), result.theta()))
          .hasSizeGreaterThanOrEqualTo(required - 1);
    }
  }

  private void checkChoice(
      VirtualFederation federation, ModelChoice choice, List<VirtualSite> honest) {
    String faulty = federation.faulty.name;
    List<float[]> held =
        honest.stream()
            .filter(site -> site.saved().result().isReleased())
            .map(VirtualSite::model)
            .toList();
    if (held.stream()
        .anyMatch(one -> held.stream().filter(other -> Arrays.equals(one, other)).count() > 1)) {
      assertThat(choice.isConfirmed()).as("two honest sites hold one model").isTrue();
    }
    if (choice.chosen().isEmpty()) {
      assertThat(held.isEmpty() || choice.conflicting().size() > 1)
          .as("a reason for no model")
          .isTrue();
      count("no model");
      return;
    }
    float[] theta = choice.chosen().get().mean().theta();
    if (choice.isConfirmed()) {
      assertThat(held)
          .as("the honest sites' models")
          .anyMatch(model -> Arrays.equals(model, theta));
      count("confirmed model");
    } else {
      assertThat(choice.warnings()).anyMatch(line -> line.contains("unconfirmed"));
      assertThat(held)
          .as("the honest sites' models")
          .allMatch(model -> Arrays.equals(model, theta));
      count("unconfirmed model");
    }
    if (!choice.holders().contains(faulty)) {
      assertThat(
              choice.warnings().stream().anyMatch(line -> line.startsWith("site " + faulty))
                  || federation.submitter.faults.containsKey(faulty))
          .as("the faulty site is named")
          .isTrue();
      count("faulty site named");
    }
  }

  private static boolean hasRecorded(VirtualSite observer, VirtualSite site) {
    return !observer.equals(site)
        && observer.saved().sites().stream().anyMatch(part -> part.site().equals(site.name));
  }

  private static void checkEnd(VirtualFederation federation, VirtualSite site) {
    assertThat(federation.submitter.mayTakePart(site)).as(site.name + " may take part").isTrue();
    assertThat(site.disk.audited("event", "ended")).hasSize(1);
    assertThat(site.report().has("withheld") || site.model() != null).isTrue();
    FinalMix mean = federation.submitter.outcomes.get(site.name).mean();
    assertThat(mean.theta().length > 0)
        .as("a model or a reason")
        .isEqualTo(mean.withheld().isEmpty());
    if (site.saved().progress().steps() > 0) {
      assertThat(site.model()).as("the model of " + site.name).isNotEmpty();
    }
    if (federation.submitter.isPrivate()) {
      assertThat(site.disk.chargedSteps)
          .isBetween(site.monitor.steps, federation.submitter.updates());
      // The run's budget and the policies' are all ε = 1.
      assertThat(site.disk.ledger().spent().epsilon(1e-5)).isLessThanOrEqualTo(1);
    }
  }

  private void checkMeans(VirtualFederation federation) {
    List<FinalMix> means = federation.submitter.means();
    for (FinalMix one : means) {
      assertThat(one.sites().size()).isGreaterThanOrEqualTo(federation.submitter.request.quorum());
      for (FinalMix other : means) {
        if (one.sites().equals(other.sites())) {
          assertThat(one.theta()).isEqualTo(other.theta());
        } else {
          checkSplit(federation, one.sites(), other.sites());
        }
      }
    }
    if (means.stream().map(FinalMix::sites).distinct().count() > 1) {
      count("two means");
    }
  }

  /**
   * Two means need two sides, each with a quorum of voters, and must not single out a few sites.
   */
  private static void checkSplit(
      VirtualFederation federation, List<String> one, List<String> other) {
    int quorum = federation.submitter.request.quorum();
    long shared = one.stream().filter(other::contains).count();
    assertThat(one.size() + other.size() - 2 * shared).isGreaterThanOrEqualTo(quorum);
    List<VirtualSite> side = voters(federation, one);
    List<VirtualSite> otherSide = voters(federation, other);
    assertThat(side.size()).as("the voters for " + one).isGreaterThanOrEqualTo(quorum);
    assertThat(side)
        .as("the sides were apart")
        .anyMatch(site -> otherSide.stream().anyMatch(far -> federation.wereApart(site, far)));
  }

  private static List<VirtualSite> voters(VirtualFederation federation, List<String> mean) {
    return mean.stream()
        .map(federation::site)
        .filter(site -> site.saved().vote().sites().equals(mean))
        .toList();
  }

  private void count(String end) {
    ends.merge(end, 1, Integer::sum);
  }
}

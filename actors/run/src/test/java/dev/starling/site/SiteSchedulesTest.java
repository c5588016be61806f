package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs federations through seeded schedules of faults. {@link SiteMonitor} checks each release and
 * each step as it happens, and this class checks how the runs end. A failure prints its seed and
 * its trace.
 */
class SiteSchedulesTest {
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
    check(0, 30);

    assertThat(ends).containsKeys("model", "reason", "refused", "joined later");
  }

  @Test
  @Tag("long")
  void shouldKeepItsPromisesInAThousandSchedules() {
    check(1000, 1000);

    assertThat(ends).containsKeys("model", "reason", "refused", "joined later");
  }

  private void check(long firstSeed, int schedules) {
    System.out.println("seeds " + firstSeed + " to " + (firstSeed + schedules - 1));
    List<AssertionError> failures = new ArrayList<>();
    for (long seed = firstSeed; seed < firstSeed + schedules; seed++) {
      try (VirtualFederation federation = new VirtualFederation(tables, seed)) {
        try {
          run(federation);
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

  private void run(VirtualFederation federation) {
    FaultSchedule schedule = new FaultSchedule(federation);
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

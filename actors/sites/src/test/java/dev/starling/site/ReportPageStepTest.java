package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.SiteResults;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a site writes its {@code report.html}, and from what; in virtual time. */
class ReportPageStepTest {
  private static final long SEED = 1;
  private static final int ROWS = 200;

  @TempDir private Path tables;

  private VirtualFederation federation;
  private VirtualSite site;

  @BeforeEach
  void startThreeSitesThatReleaseNoScores() {
    System.out.println("seed " + SEED);
    federation = new VirtualFederation(tables, SEED);
    for (String name : List.of("a", "b", "c")) {
      MemoryDisk.writeNoisyTables(tables.resolve(name), ROWS, false, federation.random);
      federation.add(name, "release.scores = false", tables.resolve(name)).start();
    }
    federation.submitter.settings.putAll(Map.of("run.updates", "100", "clock.update-rate", "25"));
    site = federation.site("a");
  }

  @AfterEach
  void close() {
    federation.close();
  }

  private void run() {
    assertThat(federation.submitter.submit()).isTrue();
    federation.finish(60);
    federation.clock.run(1);
  }

  private void restart() {
    site.crash();
    site.start();
    federation.clock.run(1);
  }

  @Test
  void shouldDrawTheScoresAndModelsThatStayAtTheSite() {
    run();

    SiteResults page = site.disk.page;
    assertThat(page.isAgreed()).isTrue();
    assertThat(page.report().benefit().get(0).verdict().rows()).isEqualTo(ROWS);
    assertThat(page.report().benefit().get(0).choice()).isNotEmpty();
    assertThat(page.test().orElseThrow().size()).isEqualTo(ROWS);
    assertThat(page.models().shared()).isEqualTo(site.model());
    assertThat(page.models().personal()).isEqualTo(site.personalModel());
    assertThat(page.models().localOnly()).hasSize(3).isNotEqualTo(site.model());
  }

  @Test
  void shouldLoseOnlyThePageIfItCannotBeDrawnAndWriteItOnceAfterARestart() {
    site.disk.cannotDraw = true;
    run();

    assertThat(site.disk.page).isNull();
    assertThat(site.saved().result().isReleased()).isTrue();
    assertThat(site.personalModel()).hasSize(3);
    assertThat(federation.trace()).contains("no report.html").doesNotContain("no personal model");

    site.disk.cannotDraw = false;
    restart();
    SiteResults page = site.disk.page;
    assertThat(page.report().together().rows()).isEqualTo(ROWS);

    restart();
    assertThat(site.disk.page).isSameAs(page);
  }
}

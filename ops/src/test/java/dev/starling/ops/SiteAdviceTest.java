package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteAdviceTest {
  private static final long SEED = 1;
  private static final String TABULAR = "each site must list tabular under models";

  @TempDir private Path folder;

  private static String table(Random random, int rows) {
    StringBuilder table = new StringBuilder("age,amount,ill\n");
    for (int row = 0; row < rows; row++) {
      double z = random.nextGaussian();
      table.append(30 + random.nextInt(40)).append(',').append(StrictMath.exp(2 * z));
      table.append(z > 0 ? ",yes\n" : ",no\n");
    }
    return table.toString();
  }

  private String train(Federation sites, String name, String options) {
    Capture run =
        sites.train(folder.resolve(name), ("--target ill --updates 10 " + options).split(" "));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run.out() + run.err();
  }

  private String trainTabular(Federation sites, String name, String options) {
    List<String> words = List.of(("--sites --target ill --model tabular:4 " + options).split(" "));
    Capture run = sites.trainAs("alice", Interruption.none(), folder.resolve(name), words);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run.out() + run.err();
  }

  @Test
  void shouldAskForALengthOnlyIfNoneIsStatedAndNoSiteReleasesALoss() throws IOException {
    try (Federation sites = new Federation(folder, false)) {
      for (String site : List.of("a", "b")) {
        sites.add(site, "models = [tabular], min-sites = 2, min-steps = 1, release.scores = false");
      }
      sites.awaitSites();

      String open = trainTabular(sites, "open", "");

      assertThat(open).contains("choose the length with --updates").doesNotContain("plateau");
      assertThat(trainTabular(sites, "stated", "--updates 10")).doesNotContain("choose the length");
      assertThat(trainTabular(sites, "dry", "--updates 10 --dry-run"))
          .contains("steps.batch")
          .doesNotContain("run.updates");
    }
  }

  @Test
  void shouldNameAHeavyTailedColumnAndFromTenThousandRowsOnTheModelTabular() throws IOException {
    System.out.println("seed " + SEED);
    Random random = new Random(SEED);
    try (Federation sites = new Federation(folder, false)) {
      for (String site : List.of("a", "b", "c", "d")) {
        sites.create(site, "");
        Files.writeString(sites.of(site).resolve("train.csv"), table(random, 2500));
        Files.delete(sites.of(site).resolve("test.csv"));
        sites.start(site);
      }
      sites.awaitSites();

      assertThat(train(sites, "all", ""))
          .contains(TABULAR)
          .containsOnlyOnce("seems to have a heavy tail")
          .contains("column 'amount' seems");
      assertThat(train(sites, "few", "--only-sites a,b,c")).doesNotContain(TABULAR);
      assertThat(train(sites, "chosen", "--model logistic")).doesNotContain(TABULAR);
    }
  }
}

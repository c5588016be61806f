package dev.starling.ops.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.summary.BaselineSummary;
import dev.starling.summary.ClientSummary;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientTableTest {

  private static ClientSummary client(String name, double rmse, double localRmse) {
    return new ClientSummary(
        name,
        0,
        70,
        20,
        new ClientSummary.Scores(1.0, null, null, rmse),
        new ClientSummary.Scores(1.0, null, null, localRmse),
        null);
  }

  @Test
  void shouldClaimNoGainOverShortenedBaselines() {
    ClientTable table =
        new ClientTable(
            List.of(client("a", 2, 3)), new BaselineSummary(1.0, null, "loss", null, 50L));

    assertThat(table.caption()).contains("--updates").doesNotContain("helps");
    assertThat(table.table(20).titles())
        .extracting(FactTable.Cell::text)
        .containsExactly("client", "train", "test", "collaborative");
    assertThat(table.table(20).rows().get(0)).hasSize(4);
  }

  @Test
  void shouldCountALowerErrorAsAGainAndListTheHarmedFirst() {
    ClientTable table =
        new ClientTable(
            List.of(
                client("helped", 2, 3),
                new ClientSummary("untested", 1, 5, 0, null, null, null),
                client("harmed", 3, 2)),
            null);

    assertThat(table.caption()).startsWith("rmse").endsWith("helps 1 and harms 1 of 3");
    assertThat(table.table(20).rows())
        .extracting(row -> row.get(0).text())
        .containsExactly("harmed", "helped", "untested");
  }

  @Test
  void shouldShowTheExtremesOfManyClients() {
    FactList lines = new FactList();

    new ClientTable(
            IntStream.range(0, 50).mapToObj(i -> client("<" + i + ">", 25, i)).toList(), null)
        .addTo(lines);

    assertThat(lines.text())
        .contains("<0>", "<9>", "<40>", "<49>", "showing 20 of 50 clients")
        .doesNotContain("<10>", "<39>");
  }
}

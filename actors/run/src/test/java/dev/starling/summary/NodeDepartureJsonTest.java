package dev.starling.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class NodeDepartureJsonTest {
  @Test
  void shouldOmitUnknownTimesAndReadThemBackAsNaN() {
    NodeDeparture unseen =
        new NodeDeparture("a", "lost", 9, Double.NaN, Double.NaN, Double.NaN, 2, 1, 0, 1, "");
    RunSummary summary = SampleSummary.whole().toBuilder().departures(List.of(unseen)).build();

    JsonNode written = SummaryJson.tree(summary).get("departures").get(0);
    NodeDeparture read = SummaryJson.read(SummaryJson.write(summary)).departures().get(0);

    assertThat(written.propertyNames())
        .containsExactly("node", "cause", "atSeconds", "learners", "fromCheckpoint", "fromPush");
    assertThat(read.atSeconds()).isEqualTo(9);
    assertThat(read.recoverySeconds()).isNaN();
  }
}

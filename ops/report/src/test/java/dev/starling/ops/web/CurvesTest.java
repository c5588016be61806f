package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class CurvesTest {
  @Test
  void shouldKeepALongRunInFewPointsWithTheNewestAmongThem() {
    Curves curves = new Curves();
    for (int i = 0; i < 10_000; i++) {
      curves.add(
          MetricsRow.at(i, i)
              .with(MetricsColumn.UPDATES_MIN, i)
              .with(MetricsColumn.UPDATES_MAX, i));
    }
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    curves.writeTo(json);
    assertThat(json.get("seconds").size()).isBetween(Curves.MAX_POINTS / 2, Curves.MAX_POINTS + 1);
    assertThat(json.get("seconds").get(0).asInt()).isZero();
    assertThat(json.get("seconds").get(json.get("seconds").size() - 1).asInt()).isEqualTo(9_999);
    assertThat(json.has("accuracy")).as("nobody was scored").isFalse();
  }
}

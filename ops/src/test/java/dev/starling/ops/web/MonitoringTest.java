package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The alert rules and the dashboard's queries of docs/monitoring. */
class MonitoringTest {
  private static final Path FOLDER = Path.of("../docs/monitoring");
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void shouldMergeTheTargetsOfAJobInEveryQueryOfTheDashboard() throws IOException {
    assertThat(dashboardAsRecordingRules())
        .isNotEmpty()
        .allSatisfy(rule -> assertThat(rule.get("expr")).matches("(max|sum) by \\(job.*"));
  }

  @Test
  void shouldAlertAndCountAsExpectedInPromtool(@TempDir Path folder) throws Exception {
    Files.copy(FOLDER.resolve("alerts.yml"), folder.resolve("alerts.yml"));
    try (InputStream cases = MonitoringTest.class.getResourceAsStream("alerts-test.yml")) {
      Files.copy(cases, folder.resolve("test.yml"));
    }
    // JSON is valid YAML.
    JSON.writeValue(
        folder.resolve("dashboard.yml").toFile(),
        Map.of(
            "groups", List.of(Map.of("name", "dashboard", "rules", dashboardAsRecordingRules()))));
    Process promtool = startPromtool(folder);
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(promtool.waitFor()).as(output).isZero();
  }

  private static Process startPromtool(Path folder) {
    try {
      return new ProcessBuilder("promtool", "test", "rules", "test.yml")
          .directory(folder.toFile())
          .redirectErrorStream(true)
          .start();
    } catch (IOException absent) {
      return abort("needs promtool on the path");
    }
  }

  private static List<Map<String, String>> dashboardAsRecordingRules() throws IOException {
    List<Map<String, String>> rules = new ArrayList<>();
    for (JsonNode panel : JSON.readTree(FOLDER.resolve("grafana.json").toFile()).get("panels")) {
      for (JsonNode query : panel.get("targets")) {
        String name = "panel" + panel.get("id").asString() + ":" + query.get("refId").asString();
        rules.add(
            Map.of(
                "record", name, "expr", query.get("expr").asString().replace("$instance", ".*")));
      }
    }
    return rules;
  }
}

package dev.starling.metrics;

import dev.starling.summary.SummaryJson;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Prints each row of one run that has new scores as a line of JSON. The Python package asks for
 * these lines, and passes them to the user's callback. Used by one thread at a time.
 */
public final class EvaluationLines implements Consumer<MetricsRow> {
  private static final String VARIABLE = "STARLING_PRINT_EVALUATIONS";
  private static final String PREFIX = "starling-evaluation ";

  private final Consumer<String> out;
  private final Map<String, String> settings;
  private List<Object> latest = List.of();

  private EvaluationLines(Consumer<String> out, Map<String, String> settings) {
    this.out = out;
    this.settings = settings;
  }

  /**
   * Returns a consumer that ignores the rows, unless this process was asked for them.
   *
   * @param settings tell the runs of an experiment apart; empty for any other run
   */
  public static Consumer<MetricsRow> ifRequested(
      Consumer<String> out, Map<String, String> settings) {
    return System.getenv(VARIABLE) == null ? _ -> {} : new EvaluationLines(out, settings);
  }

  @Override
  public void accept(MetricsRow row) {
    List<Object> scores = Arrays.asList(row.loss(), row.accuracy(), row.custom());
    if (row.loss() != null && !scores.equals(latest)) {
      latest = scores;
      Map<String, Object> cells = new LinkedHashMap<>(row.byTitle());
      if (!settings.isEmpty()) {
        cells.put("settings", settings);
      }
      out.accept(PREFIX + SummaryJson.line(cells));
    }
  }
}

package dev.starling.ops.text;

import dev.starling.data.text.TextCell;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.ClientSummary;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The table that shows whom collaboration helps and whom it harms: each client's score on its own
 * test samples beside its baselines. Clients are compared by ROC AUC for two classes, because
 * accuracy says little about a rare class; otherwise by accuracy, or by RMSE for regression.
 * Immutable.
 */
public final class ClientTable {

  private static final int TERMINAL_ROWS_MAX = 20;
  private static final int NAME_COLUMNS_MAX = 24;
  private static final int DECIMALS = 3;

  private enum Measure {
    ROC_AUC("ROC AUC"),
    ACCURACY("accuracy"),
    RMSE("rmse");

    private final String label;

    Measure(String label) {
      this.label = label;
    }

    Double of(ClientSummary.Scores scores) {
      if (scores == null) {
        return null;
      }
      return switch (this) {
        case ROC_AUC -> scores.rocAuc();
        case ACCURACY -> scores.accuracy();
        case RMSE -> scores.rmse();
      };
    }

    String text(ClientSummary.Scores scores) {
      return this == RMSE
          ? NumberFormats.compact(of(scores))
          : NumberFormats.fixed(of(scores), DECIMALS);
    }
  }

  private final List<ClientSummary> clients;
  private final Measure measure;
  private final boolean hasBaselines;
  private final boolean areBaselinesCut;

  /**
   * Leaves out baselines that were shorter than the run, since they would overstate each gain.
   *
   * @param baselines null if the run has none
   */
  public ClientTable(List<ClientSummary> clients, BaselineSummary baselines) {
    this.clients = List.copyOf(clients);
    // With very small clients, most lack one of the two classes, and so have no ROC AUC.
    long withAuc = count(Measure.ROC_AUC);
    long withAccuracy = count(Measure.ACCURACY);
    measure =
        2 * withAuc > withAccuracy
            ? Measure.ROC_AUC
            : count(Measure.RMSE) > 0 ? Measure.RMSE : Measure.ACCURACY;
    areBaselinesCut = baselines != null && baselines.shortenedTo() != null;
    hasBaselines =
        !areBaselinesCut && clients.stream().anyMatch(client -> client.localOnly() != null);
  }

  private long count(Measure wanted) {
    return clients.stream().filter(client -> wanted.of(client.collaborative()) != null).count();
  }

  /** Returns the improvement over the local-only baseline; null if the two cannot be compared. */
  private Double gain(ClientSummary client) {
    Double joined = measure.of(client.collaborative());
    Double local = measure.of(client.localOnly());
    if (areBaselinesCut || joined == null || local == null) {
      return null;
    }
    return measure == Measure.RMSE ? local - joined : joined - local;
  }

  /** Returns a sentence that names the measure and counts the clients that gain and lose. */
  public String caption() {
    String what = measure.label + " of each client's model on its own test samples";
    if (areBaselinesCut) {
      return what + "; gains need baselines as long as the run, which --updates gives";
    }
    List<Double> gains = clients.stream().map(this::gain).filter(Objects::nonNull).toList();
    return gains.isEmpty()
        ? what
        : "%s; collaboration helps %d and harms %d of %d"
            .formatted(
                what,
                gains.stream().filter(gain -> gain > 0).count(),
                gains.stream().filter(gain -> gain < 0).count(),
                clients.size());
  }

  public List<String> header() {
    List<String> header = new ArrayList<>(List.of("client", "train", "test", "collaborative"));
    header.addAll(hasBaselines ? List.of("local-only", "gain", "centralised") : List.of());
    return header;
  }

  /** Returns the cells of each client, from the most harmed to the most helped. */
  public List<List<String>> rows() {
    return clients.stream()
        .sorted(Comparator.comparing(this::gain, Comparator.nullsLast(Comparator.naturalOrder())))
        .map(this::row)
        .toList();
  }

  private List<String> row(ClientSummary client) {
    List<String> cells =
        new ArrayList<>(
            List.of(
                client.name(),
                NumberFormats.count(client.trainSamples()),
                NumberFormats.count(client.testSamples()),
                measure.text(client.collaborative())));
    if (hasBaselines) {
      Double gain = gain(client);
      cells.add(measure.text(client.localOnly()));
      cells.add(
          (gain != null && gain > 0 ? "+" : "")
              + (measure == Measure.RMSE
                  ? NumberFormats.compact(gain)
                  : NumberFormats.fixed(gain, DECIMALS)));
      cells.add(measure.text(client.centralised()));
    }
    return cells;
  }

  /** Appends the table; of many clients only the most harmed and the most helped. */
  void addTo(SummaryLines lines) {
    if (clients.stream().allMatch(client -> client.collaborative() == null)) {
      return;
    }
    List<List<String>> all = rows();
    List<List<String>> shown = new ArrayList<>(List.of(header()));
    int half = TERMINAL_ROWS_MAX / 2;
    int compared = (int) clients.stream().map(this::gain).filter(Objects::nonNull).count();
    int end = Math.max(compared, Math.min(all.size(), TERMINAL_ROWS_MAX));
    shown.addAll(all.subList(0, Math.min(half, end)));
    shown.addAll(all.subList(Math.max(Math.min(half, end), end - half), end));
    int[] widths =
        IntStream.range(0, header().size())
            .map(
                column ->
                    shown.stream()
                        .mapToInt(
                            row -> TextCell.width(TextCell.cut(row.get(column), NAME_COLUMNS_MAX)))
                        .max()
                        .orElseThrow())
            .toArray();
    lines.add("clients", "%s", caption());
    for (List<String> row : shown) {
      StringBuilder line = new StringBuilder(TextCell.left(row.get(0), widths[0]));
      for (int column = 1; column < widths.length; column++) {
        line.append("  ").append(TextCell.right(row.get(column), widths[column]));
      }
      lines.add("", "%s", line);
    }
    if (all.size() > TERMINAL_ROWS_MAX) {
      lines.add(
          "",
          "showing %d of %s clients%s; summary.json has all",
          TERMINAL_ROWS_MAX,
          NumberFormats.count(all.size()),
          hasBaselines ? ", the most harmed and the most helped" : "");
    }
  }
}

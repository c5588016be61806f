package dev.starling.ops.text;

import dev.starling.summary.BaselineSummary;
import dev.starling.summary.ClientSummary;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * The table that shows whom collaboration helps and whom it harms: each client's score on its own
 * test samples beside its baselines. Clients are compared by ROC AUC for two classes, because
 * accuracy says little about a rare class; otherwise by accuracy, or by RMSE for regression.
 * Immutable.
 */
public final class ClientTable {

  private static final int TERMINAL_ROWS_MAX = 20;
  private static final int DECIMALS = 3;

  private record Measure(String label, Function<ClientSummary.Scores, Double> value) {
    static final Measure ROC_AUC = new Measure("ROC AUC", ClientSummary.Scores::rocAuc);
    static final Measure ACCURACY = new Measure("accuracy", ClientSummary.Scores::accuracy);
    static final Measure RMSE = new Measure("rmse", ClientSummary.Scores::rmse);

    Double of(ClientSummary.Scores scores) {
      return scores == null ? null : value.apply(scores);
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
    return measure.equals(Measure.RMSE) ? local - joined : joined - local;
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

  /**
   * Returns the table, from the most harmed client to the most helped. Of too many clients, it has
   * both ends of that order.
   */
  public FactTable<ClientSummary> table(int rowsMax) {
    List<ClientSummary> shown = new ArrayList<>(clients);
    shown.sort(Comparator.comparing(this::gain, Comparator.nullsLast(Comparator.naturalOrder())));
    // Clients without a gain come last, and only fill the remaining rows.
    while (shown.size() > rowsMax) {
      int last = shown.size() - 1;
      shown.remove(gain(shown.get(last)) == null ? last : rowsMax / 2);
    }
    String which = hasBaselines ? "clients, the most harmed and the most helped" : "clients";
    FactTable<ClientSummary> table =
        new FactTable<>(shown)
            .outOf(clients.size(), which + "; summary.json has all")
            .names("client", ClientSummary::name)
            .counts("train", ClientSummary::trainSamples)
            .counts("test", ClientSummary::testSamples)
            .figures("collaborative", client -> text(measure.of(client.collaborative())));
    if (hasBaselines) {
      table.figures("local-only", client -> text(measure.of(client.localOnly())));
      table.figures("gain", client -> signed(gain(client)));
      table.figures("centralised", client -> text(measure.of(client.centralised())));
    }
    return table;
  }

  private String text(Double score) {
    return measure.equals(Measure.RMSE)
        ? NumberFormats.compact(score)
        : NumberFormats.fixed(score, DECIMALS);
  }

  private String signed(Double gain) {
    return (gain != null && gain > 0 ? "+" : "") + text(gain);
  }

  /** Appends the caption and the table, unless no client has a score. */
  void addTo(FactList facts) {
    if (clients.stream().anyMatch(client -> client.collaborative() != null)) {
      facts.put("clients", caption());
      facts.add(table(TERMINAL_ROWS_MAX));
    }
  }
}

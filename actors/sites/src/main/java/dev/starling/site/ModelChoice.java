package dev.starling.site;

import dev.starling.federation.Participation;
import dev.starling.federation.SiteRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which model a submitter takes from the outcomes of a run's sites, of which one may be
 * wrong. Pure and immutable.
 *
 * <p>A model is <em>confirmed</em> if two participants hold it, with the same schema. Of several
 * confirmed models, as after a split of the network, the mean of more sites wins. Without a
 * confirmed one, a model is taken only if no participant holds another.
 *
 * <p>The submitter names each site that holds another model than the confirmed one, and leaves that
 * site's scores out. A site whose files are damaged, or whose report names another model than it
 * sends, gets the fault {@code damaged}. The submitter warns of an answer from a site that has not
 * taken part, and ignores it. A site has not taken part if it does not list itself as a
 * participant, or if two or more others answer and none lists it.
 */
public final class ModelChoice {
  private final SortedSet<String> outsiders;
  private final SortedMap<String, Answer.Outcome> valid = new TreeMap<>();
  private final SortedMap<String, String> invalid = new TreeMap<>();

  /** For each distinct model that is released, the sites that hold it. */
  private final List<List<String>> holdersByModel;

  private final List<String> holders;

  /**
   * @param outcomes by the authenticated name of the sender
   * @param views as in {@link #outsiders(Map, Set)}
   */
  public ModelChoice(
      Map<String, Answer.Outcome> outcomes,
      Map<String, List<Participation>> views,
      Set<String> founders) {
    outsiders = outsiders(views, founders);
    outcomes.forEach((site, outcome) -> {
      if (!outsiders.contains(site)) {
        defect(site, outcome)
            .ifPresentOrElse(text -> invalid.put(site, text), () -> valid.put(site, outcome));
      }
    });
    Map<List<String>, List<String>> byModel = new LinkedHashMap<>();
    valid.forEach((site, outcome) -> {
      if (outcome.mean().isReleased()) {
        List<String> key =
            List.of(
                outcome.mean().sha256(), outcome.model(), outcome.schema(), outcome.embeddings());
        byModel.computeIfAbsent(key, any -> new ArrayList<>()).add(site);
      }
    });
    holdersByModel = List.copyOf(byModel.values());
    holders =
        holdersByModel.stream()
            .filter(sites -> sites.size() > 1 || holdersByModel.size() == 1)
            .max(
                Comparator.comparingInt(
                        (List<String> sites) -> valid.get(sites.get(0)).mean().sites().size())
                    .thenComparingInt(List::size))
            .map(List::copyOf)
            .orElse(List.of());
  }

  /**
   * Returns the sites that speak of a run in which they took no part: those that do not list
   * themselves, and those that none of at least two other sites lists. One other site is not
   * enough, since that one may be the liar.
   *
   * @param views by site, its view of who takes part; only of sites that know the run
   * @param founders the sites that started the run; empty if the submitter no longer knows them
   */
  public static SortedSet<String> outsiders(
      Map<String, List<Participation>> views, Set<String> founders) {
    List<String> witnesses =
        views.keySet().stream().filter(site -> lists(views.get(site), site)).toList();
    SortedSet<String> outsiders = new TreeSet<>(views.keySet());
    outsiders.removeAll(founders);
    for (String site : witnesses) {
      if (witnesses.size() < 3
          || witnesses.stream()
              .anyMatch(other -> !other.equals(site) && lists(views.get(other), site))) {
        outsiders.remove(site);
      }
    }
    return outsiders;
  }

  private static boolean lists(List<Participation> view, String site) {
    return view.stream().anyMatch(part -> part.site().equals(site));
  }

  /** Returns how an outcome contradicts itself; empty if it does not. */
  private static Optional<String> defect(String site, Answer.Outcome outcome) {
    if (!outcome.report().site().equals(site) || !lists(outcome.sites(), site)) {
      return Optional.of("its results are those of another site");
    }
    int parameters;
    try {
      parameters = outcome.describeModel("").parameters();
    } catch (RuntimeException unusable) {
      return Optional.of("its schema or its kind of model is invalid");
    }
    FinalMix mean = outcome.mean();
    if (!mean.isReleased()) {
      return Optional.empty();
    }
    if (!FinalMix.isUsable(mean.theta(), parameters) || mean.sites().isEmpty()) {
      return Optional.of("its model is not a mean of %d finite parameters".formatted(parameters));
    }
    String scored = outcome.report().modelSha256();
    return scored.isEmpty() || scored.equals(SiteRequest.digest(mean.theta()))
        ? Optional.empty()
        : Optional.of("its model is not the one that its report has scored");
  }

  /** Returns the sites whose answers are ignored because they took no part. */
  public SortedSet<String> outsiders() {
    return Collections.unmodifiableSortedSet(outsiders);
  }

  /** Returns the outcomes of the participants, without the invalid ones. */
  public SortedMap<String, Answer.Outcome> valid() {
    return Collections.unmodifiableSortedMap(valid);
  }

  /** Returns, by participant, why its outcome is invalid. */
  public SortedMap<String, String> invalid() {
    return Collections.unmodifiableSortedMap(invalid);
  }

  /** Returns the participants that hold the chosen model; empty if there is none. */
  public List<String> holders() {
    return holders;
  }

  /** Returns the outcome of one site that holds the chosen model. */
  public Optional<Answer.Outcome> chosen() {
    return holders.stream().findFirst().map(site -> valid.get(site));
  }

  public boolean isConfirmed() {
    return holders.size() > 1;
  }

  /** Returns the sites whose models contradict each other, if that is why none was chosen. */
  public List<String> conflicting() {
    return holders.isEmpty() ? holdersByModel.stream().flatMap(List::stream).toList() : List.of();
  }

  /** Returns one line for each answer that was passed over, and for an unconfirmed model. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    outsiders.forEach(site ->
        warnings.add("site " + site + " took no part in the run, so its answer is ignored"));
    chosen()
        .ifPresent(outcome ->
            valid.keySet().stream()
                .filter(site -> !holders.contains(site))
                .forEach(site ->
                    warnings.add(
                        "site "
                            + site
                            + ": "
                            + difference(valid.get(site).mean(), outcome.mean()))));
    if (holders.size() == 1) {
      warnings.add(
          "the model is unconfirmed: only site %s has sent it; fetch it again when another site of the run can"
              .formatted(holders.get(0)));
    }
    return warnings;
  }

  private String difference(FinalMix other, FinalMix chosen) {
    if (!other.isReleased()) {
      return "it has not released this model: " + other.withheld();
    }
    return other.sites().equals(chosen.sites())
        ? "its model or schema differs from that of %s, so its scores are left out"
            .formatted(String.join(", ", holders))
        : "it ended apart from the others, with the mean of " + String.join(", ", other.sites());
  }
}

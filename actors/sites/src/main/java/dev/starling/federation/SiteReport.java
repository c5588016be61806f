package dev.starling.federation;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The result of a run at one site.
 *
 * @param trainRows 0 if withheld
 * @param steps mini-batches that the site trained on
 * @param together the final model on the site's test rows
 * @param alone the local-only baseline on the same rows
 * @param isDataChanged whether the site's tables changed during the run
 * @param note why scores are missing; empty if none is
 * @param modelSha256 the {@link SiteRequest#digest} of the final model; empty if it is withheld, or
 *     the report is of Starling 0.4. A small model can be found from its hash by search, so {@link
 *     #released} and {@link #underPrivacy} remove the hash
 * @param benefit one, if the site has a final model; those two methods remove it too
 * @param repeats as in {@link dev.starling.data.schema.RowGroups}; they never leave the site
 */
@RecordBuilder
public record SiteReport(
    String site,
    int trainRows,
    long steps,
    TestScore together,
    TestScore alone,
    boolean isDataChanged,
    String note,
    PrivacySpent privacy,
    @AddedKey String modelSha256,
    @AddedKey List<Benefit> benefit,
    @AddedKey List<Integer> repeats)
    implements SiteReportBuilder.With {

  /** Creates the report of a run without differential privacy. */
  public SiteReport(
      String site,
      int trainRows,
      long steps,
      TestScore together,
      TestScore alone,
      boolean isDataChanged,
      String note) {
    this(
        site,
        trainRows,
        steps,
        together,
        alone,
        isDataChanged,
        note,
        PrivacySpent.NONE,
        "",
        List.of(),
        List.of());
  }

  /**
   * Removes what depends on the training rows without noise. The local-only baseline is trained
   * without noise, so its scores stay at the site even if scores are declared public.
   *
   * @param releasesWarnings whether the notice of a changed table may leave
   */
  public SiteReport underPrivacy(boolean releasesWarnings) {
    return with()
        .alone(TestScore.NONE)
        .isDataChanged(isDataChanged && releasesWarnings)
        .modelSha256("")
        .benefit(List.of())
        .build();
  }

  /** Returns the least number of scored rows that always belong to {@code minCount} persons. */
  public int minRows(int minCount) {
    return minCount + repeats.stream().limit(Math.max(0, minCount - 1)).mapToInt(n -> n).sum();
  }

  /**
   * Returns the part of the report that may leave the site.
   *
   * @param statedRows the number of training rows that the site states; 0 for none
   * @param minCount least persons behind a score
   */
  public SiteReport released(int statedRows, boolean releasesScores, int minCount) {
    int minRows = minRows(minCount);
    TestScore shown = releasesScores ? together.ofAtLeast(minRows) : TestScore.NONE;
    String reason = note;
    if (!releasesScores) {
      reason = "scores withheld";
    } else if (shown.rows() < together.rows()) {
      reason = "scores withheld: fewer than " + minCount + " test rows of different persons";
    } else if (shown.histogram().rows() < together.histogram().rows()) {
      reason = "AUC withheld: a class has too few test rows for min-count " + minCount;
    }
    TestScore baseline = releasesScores ? alone.ofAtLeast(minRows) : TestScore.NONE;
    return new SiteReport(site, statedRows, steps, shown, baseline, isDataChanged, reason)
        .withPrivacy(privacy);
  }
}

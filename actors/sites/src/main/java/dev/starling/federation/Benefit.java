package dev.starling.federation;

import dev.starling.policy.SitePolicy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * A site's verdicts and personal results. They stay at the site, unless its policy says otherwise.
 *
 * @param start the start model on the test rows; {@link TestScore#NONE} without one
 * @param verdict on the shared model
 * @param choice the {@link PersonalModel.Kind#label} of the personal model; empty until there is
 *     one
 * @param personal that model on the test rows
 * @param personalVerdict on that model
 */
@RecordBuilder
public record Benefit(
    TestScore start, Verdict verdict, String choice, TestScore personal, Verdict personalVerdict)
    implements BenefitBuilder.With {
  public static final Benefit NONE =
      new Benefit(TestScore.NONE, Verdict.NONE, "", TestScore.NONE, Verdict.NONE);

  /** The caution about the personal model of a run with DP-SGD. */
  public static final String NOT_PRIVATE =
      "the personal model was chosen and trained without noise, so it is not private: keep it at the site";

  /**
   * Returns the part that may leave a site that releases scores, in a run without DP-SGD.
   *
   * @param minRows from {@link SiteReport#minRows}
   * @return empty if nothing may
   */
  public Optional<Benefit> released(SitePolicy policy, int minRows) {
    Benefit shown = policy.releasesVerdict() && verdict.rows() >= minRows ? this : NONE;
    shown =
        shown
            .with()
            .start(policy.releasesEvaluation() ? start.ofAtLeast(minRows) : TestScore.NONE)
            .personal(shown.personal.ofAtLeast(minRows))
            .build();
    return Optional.of(shown).filter(any -> any.start.rows() > 0 || any.verdict.isPresent());
  }
}

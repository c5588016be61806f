package dev.starling.site;

import dev.starling.federation.AddedKey;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteProgress;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * What a site tells its peers and the submitter of its part in a run.
 *
 * @param isDone whether the site has made all its updates, or its time is up
 * @param links the number of peers with which it can exchange models
 * @param leader the site whose proposal for the mean it would follow; empty if there is none
 * @param vote the sites of the mean for which it has voted; empty before the vote
 * @param hasMean whether it has the decided mean
 * @param endCause why the training ended: a {@link dev.starling.summary.RunEnd#label}; empty while
 *     it goes on
 * @param fault set in the phase {@link Phase#FAULT}
 * @param hasDiverged whether its model is no longer finite
 * @param marks one, if the run pools its validation losses
 */
@RecordBuilder
public record SiteState(
    Phase phase,
    boolean isDone,
    int links,
    String leader,
    List<String> vote,
    boolean hasMean,
    String endCause,
    SiteProgress progress,
    Validation validation,
    SiteFault fault,
    @AddedKey boolean hasDiverged,
    @AddedKey List<PooledValidation.State> marks)
    implements SiteStateBuilder.With {
  /** The state of a site that has not been heard. */
  static final SiteState UNKNOWN =
      new SiteState(
          Phase.STARTING,
          false,
          0,
          "",
          List.of(),
          false,
          "",
          SiteProgress.NONE,
          Validation.NONE,
          SiteFault.NONE,
          false,
          List.of());

  /** The stages of a run at one site. */
  public enum Phase {
    /** The site reads its tables. */
    STARTING,
    /** Too few sites can exchange models, so the site takes no step. */
    WAITING,
    TRAINING,
    /** The site's model is final, and the sites agree on the mean. */
    MIXING,
    /** The site evaluates the final model and writes its results. */
    REPORTING,
    ENDED,
    /** An error keeps the site from working; it tries again later. */
    FAULT;

    /** Returns whether a site in this phase counts toward the least number of sites. */
    boolean takesPart() {
      return this == WAITING || this == TRAINING || this == MIXING;
    }
  }

  /**
   * The latest scores of a site's model on its validation rows.
   *
   * @param rows 0 if the site holds out none
   */
  public record Validation(int rows, double loss, double accuracy) {
    public static final Validation NONE = new Validation(0, Double.NaN, Double.NaN);

    /** Returns the scores over the rows of all parts. */
    public static Validation pooled(List<Validation> parts) {
      int rows = 0;
      double loss = 0;
      double accuracy = 0;
      for (Validation part : parts) {
        if (part.rows > 0 && Double.isFinite(part.loss)) {
          rows += part.rows;
          loss += part.rows * part.loss;
          accuracy += part.rows * part.accuracy;
        }
      }
      return new Validation(rows, loss / rows, accuracy / rows);
    }
  }

  /**
   * Returns whether peers should hear of the change from {@code before} without delay. They only
   * compare the number of links with the quorum.
   */
  boolean differsFrom(SiteState before, int quorum) {
    return phase != before.phase
        || isDone != before.isDone
        || (links + 1 >= quorum) != (before.links + 1 >= quorum)
        || !leader.equals(before.leader)
        || !vote.equals(before.vote)
        || !marks.equals(before.marks);
  }
}

package dev.starling.site;

import dev.starling.data.Digests;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.federation.AddedKey;
import dev.starling.federation.Participation;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.SiteProgress;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.TestScore;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a run at one site that survives a restart. A site acts on a change only after it has
 * written the change.
 *
 * @param incarnations the number of learners that the site has started in this run
 * @param theta the site's latest model; empty before its first
 * @param endCause as in {@link SiteState}; once it is set, {@code theta} is final
 * @param isCurrent as in {@link RunMessage.FinalModel}
 * @param vote the mean for which the site has voted; {@link FinalMix#NONE} before the vote
 * @param end how the run has ended at this site
 * @param result the model that the site keeps, once there is an {@code end}
 * @param dataHash of the tables when the site first read them
 * @param sites every site that has taken part, as this one has seen it
 * @param report with all scores, also those that may not leave; set when the run has ended
 * @param warnings as in {@link AdmittedRun}
 * @param votes the site's own signed vote, and those that decided the result
 * @param modelsSha256 the {@link #checksum} at the time of writing; only valid after reading
 * @param splitSeed as in {@link AdmittedRun}; 0 in a file of Starling 0.6 or before
 * @param marks as in {@link SiteState}, but with all losses
 * @param snapshots the site's models at the marks that may still become the best
 * @param curve one, once the training has ended, if the run has pooled validation losses
 * @param reading the {@link ReadingVersion} of the split; 0 in a file of Starling 0.7 or before
 * @param findings about the site's rows, for its own reports
 */
@RecordBuilder
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record SavedRun(
    int incarnations,
    SiteProgress progress,
    float[] theta,
    String endCause,
    boolean isCurrent,
    FinalMix vote,
    End end,
    FinalMix result,
    String dataHash,
    boolean isDataChanged,
    List<Participation> sites,
    SiteReport report,
    List<String> warnings,
    @AddedKey List<SignedVote> votes,
    @AddedKey String modelsSha256,
    @AddedKey long splitSeed,
    @AddedKey List<PooledValidation.State> marks,
    @AddedKey List<PooledValidation.Snapshot> snapshots,
    @AddedKey List<PooledCurve> curve,
    @AddedKey int reading,
    @AddedKey List<String> findings)
    implements SavedRunBuilder.With {
  /** The ways in which a run ends at a site. */
  enum End {
    NONE,
    /** The sites have decided on a mean. */
    FINISHED,
    /** The site has stopped waiting for the others, and keeps the model that it has. */
    ABANDONED
  }

  /** Returns the state before the first step. */
  static SavedRun initial(String site, String dataHash, List<String> warnings) {
    return SavedRunBuilder.builder()
        .progress(SiteProgress.NONE)
        .theta(new float[0])
        .endCause("")
        .vote(FinalMix.NONE)
        .end(End.NONE)
        .result(FinalMix.NONE)
        .dataHash(dataHash)
        .sites(List.of())
        .report(new SiteReport(site, 0, 0, TestScore.NONE, TestScore.NONE, false, ""))
        .warnings(warnings)
        .votes(List.of())
        .modelsSha256("")
        .marks(List.of())
        .snapshots(List.of())
        .curve(List.of())
        .reading(ReadingVersion.LATEST.number())
        .findings(List.of())
        .build();
  }

  /** Returns a SHA-256 over all models. */
  String checksum() {
    String hashes =
        SiteRequest.digest(theta)
            + vote.sha256()
            + result.sha256()
            + snapshots.stream()
                .map(each -> SiteRequest.digest(each.theta()))
                .collect(Collectors.joining());
    return Digests.sha256(hashes);
  }

  /** Returns the lines of the site's own reports. */
  List<String> warningsAndFindings() {
    return Stream.concat(warnings.stream(), findings.stream()).toList();
  }

  /** Returns the signed votes of one site. */
  List<SignedVote> votesOf(String site) {
    return votes.stream().filter(signed -> signed.site().equals(site)).toList();
  }

  boolean hasFinalModel() {
    return !endCause.isEmpty();
  }
}

package dev.starling.site;

import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.schema.SchemaJson;
import dev.starling.federation.AddedKey;
import dev.starling.federation.Participation;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteRequest;
import dev.starling.keys.Keys;
import dev.starling.policy.RunKeys;
import dev.starling.saved.ModelDescription;
import java.util.List;
import java.util.Map;

/** A site's answer to a {@link Question}. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public sealed interface Answer extends SiteMessage {
  record Done() implements Answer {}

  record Failure(SiteFault fault) implements Answer {}

  /** Says that the site's owner has not decided on the request yet. */
  record AwaitingApproval() implements Answer {}

  /**
   * @param runId empty if the site is in no run
   * @param states by name, of the site and of the peers that it hears; empty outside a run
   * @param others the sites that this one knows; filled in by the transport
   * @param excluded the sites with which this one has lately refused a link; filled in likewise
   */
  record Status(
      String runId,
      double stalenessTarget,
      Map<String, SiteState> states,
      List<KnownSite> others,
      @AddedKey List<String> excluded)
      implements Answer {}

  /** Another site, as one site knows it. */
  record KnownSite(String name, String address, boolean isConnected) {}

  /**
   * @param rows training rows, with noise under differential privacy
   * @param statistics as JSON; empty if the schema is declared
   * @param peers the names that the site's policy accepts as peers
   * @param minSites the least number of sites that its policy accepts
   * @param withholdsLosses whether the site would tell no validation loss; only for {@code tabular}
   */
  record Holdings(
      int rows,
      String statistics,
      List<String> peers,
      int minSites,
      @AddedKey boolean withholdsLosses)
      implements Answer {}

  /**
   * @param table one summary of the training table; none if the site releases no statistics
   */
  record Histograms(List<TableHistograms> table) implements Answer {}

  /**
   * @param warnings about the site's columns, without values
   */
  record Consent(List<String> warnings) implements Answer {}

  /**
   * @param report has the scores as {@link SiteReport#together}
   */
  record Scores(SiteReport report, List<String> warnings) implements Answer {}

  /**
   * Says that the run has not ended at the site.
   *
   * @param sites the site's view of all who take part
   */
  record Running(SiteState state, int waitSeconds, List<Participation> sites) implements Answer {}

  /**
   * The results that the site's policy releases.
   *
   * @param model the kind of model, such as {@code logistic}
   * @param schema as JSON
   * @param mean without θ and sites if it is withheld
   * @param endCause as in {@link SiteState}
   * @param warnings as in {@link Consent}, which a site that joined later never sent
   * @param sites the site's view of all who took part
   * @param statedRows {@link dev.starling.federation.SiteRequest#rowsBySite} of the run's request
   * @param embeddings as in the run's request
   * @param curve one, if the run pooled validation losses and the site releases them
   */
  record Outcome(
      SiteReport report,
      String model,
      String schema,
      FinalMix mean,
      String endCause,
      List<String> warnings,
      List<Participation> sites,
      @AddedKey Map<String, Integer> statedRows,
      @AddedKey String embeddings,
      @AddedKey List<PooledCurve> curve)
      implements Answer {
    /**
     * Describes the model.
     *
     * @throws RuntimeException if the site has sent no valid one
     */
    public ModelDescription describeModel(String version) {
      // The name comes from a site, so it must not name a class or a file.
      RunKeys.admit(Map.of(Keys.MODEL.name(), model));
      return SiteRequest.describeModel(version, model, SchemaJson.read(schema).data(), embeddings);
    }
  }
}

package dev.starling.policy;

import static dev.starling.policy.RefusedException.quote;

import dev.starling.algorithm.Setting;
import dev.starling.keys.Keys;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.model.ModelTraits;
import dev.starling.run.RunDescription;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Compares a requested run with a site's policy. Each method throws a {@link RefusedException} for
 * the first rule that the run breaks. Pure and immutable.
 */
public final class RunCheck {
  private static final Pattern RUN_ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

  private final SitePolicy policy;

  public RunCheck(SitePolicy policy) {
    this.policy = policy;
  }

  /** Requires an id that names a directory directly below the site's own. */
  public static void requireRunId(String id) {
    if (!RUN_ID.matcher(id).matches()) {
      throw new RefusedException(
          PolicyRule.RUN_KEYS,
          "a run's id must be at most 128 letters, digits, '.', '-' and '_', was " + quote(id));
    }
  }

  /**
   * Returns the keys that the site applies; see {@link RunKeys#admit}. Must precede the loading of
   * a configuration, which opens the files and classes that keys name.
   */
  public Map<String, String> admitKeys(Map<String, String> keys) {
    Map<String, String> admitted = RunKeys.admit(keys);
    if (admitted.containsKey(Keys.MODEL.name())) {
      requireModel(admitted.get(Keys.MODEL.name()));
    }
    return admitted;
  }

  /** Checks the model, the batch size and the planned steps, once the defaults are resolved. */
  public void requireTraining(RunDescription run) {
    requireModel(run.model());
    if (run.gossip().algorithm().isAnchored()
        && run.steps().optimizer().rule() == OptimizerSettings.Rule.ADAM
        && !run.gossip().control().exchanges()) {
      throw new RefusedException(
          PolicyRule.RUN_KEYS,
          "anchored-gossip with adam shares Adam's second moment, which a site sends only for the"
              + " model tabular at its own speed: use --model tabular without --tau and --update-rate,"
              + " or --algorithm gossip, or another optimizer");
    }
    int batch = run.steps().batch();
    if (batch < policy.minBatch()) {
      throw tooFew(PolicyRule.MIN_BATCH, "steps.batch is " + batch, policy.minBatch());
    }
    // In floating point, because the product of the two limits can overflow.
    double steps = (double) run.limits().updates() * run.steps().perUpdate();
    if (run.limits().updates() > 0 && steps < policy.minSteps()) {
      throw tooFew(
          PolicyRule.MIN_STEPS, "run.updates × steps.tau is " + (long) steps, policy.minSteps());
    }
  }

  /** Checks the kind of a model. */
  public void requireModel(String model) {
    String kind = model.split(":", 2)[0];
    if (!policy.models().contains(model) && !policy.models().contains(kind)) {
      throw new RefusedException(
          PolicyRule.MODELS,
          "run.model is "
              + quote(model)
              + ", and this site allows "
              + policy.models()
              + (ModelTraits.of(model).embedsColumns()
                  ? "; that model releases more than the others, so the site's owner must add tabular to models in site.conf, and restart the site"
                  : ""));
    }
  }

  /** Checks that the site scores a submitter's model, and may release the scores. */
  public void requireEvaluation() {
    if (!policy.releasesEvaluation()) {
      throw new RefusedException(
          PolicyRule.RELEASE_EVALUATION,
          "this site scores no model of a submitter, because such a model can reveal rows; its"
              + " owner can set release.evaluation = true in site.conf, and restart the site");
    }
    if (!policy.releasesScores()) {
      throw new RefusedException(PolicyRule.RELEASE_SCORES, "this site releases no scores");
    }
    if (!policy.releases(Release.SCORES, false)) {
      throw new RefusedException(
          PolicyRule.PRIVACY_BUDGET,
          "this site has a privacy budget, and releases scores only if privacy.public lists them");
    }
  }

  /**
   * Checks the other sites of a run.
   *
   * @param names may hold {@value SitePolicy#ANY}, which only a policy that accepts all peers
   *     allows
   */
  public void requirePeers(Collection<String> names, String ownName) {
    for (String name : names) {
      if (!policy.allowsPeer(name) && !name.equals(ownName)) {
        throw new RefusedException(
            PolicyRule.PEERS, "this site does not train with " + quote(name));
      }
    }
  }

  /** Checks the least number of sites with which a run goes on. */
  public void requireQuorum(int quorum) {
    if (quorum < policy.minSites()) {
      throw tooFew(
          PolicyRule.MIN_SITES, "the run goes on with " + quorum + " sites", policy.minSites());
    }
  }

  /** Requires encrypted models. */
  public void requireSealed(boolean isSealed) {
    if (!isSealed) {
      throw new RefusedException(
          PolicyRule.SEAL, "a site sends only encrypted models: remove --seal off");
    }
  }

  /**
   * Checks the columns of a run.
   *
   * @param features names from the run's schema, which the submitter knows already
   */
  public void requireColumns(String target, List<String> features) {
    if (!policy.allowsTarget(target)) {
      throw new RefusedException(
          PolicyRule.TARGETS, "this site does not allow " + quote(target) + " as the target");
    }
    for (String feature : features) {
      if (!policy.allowsColumn(feature)) {
        throw new RefusedException(
            PolicyRule.COLUMNS,
            "this site does not allow the column "
                + quote(feature)
                + ": remove it from the schema");
      }
    }
  }

  /** Checks the column of {@code --holdout-by}; "" for none. */
  public void requireHoldOutColumn(String name) {
    if (!name.isEmpty() && !policy.allowsColumn(name)) {
      throw new RefusedException(
          PolicyRule.COLUMNS, "this site does not allow --holdout-by " + quote(name));
    }
  }

  /** Checks the training rows per learner. The refusal does not state the number of rows. */
  public void requireRows(int rows, int learnersAtSite) {
    if (rows < (long) policy.minRows() * learnersAtSite) {
      throw new RefusedException(
          PolicyRule.MIN_ROWS,
          "a learner at this site would have fewer than " + policy.minRows() + " training rows");
    }
  }

  /**
   * Checks the number of sites.
   *
   * @param sites distinct sites in the run, including this one
   */
  public void requireSites(int sites) {
    if (sites < policy.minSites()) {
      throw tooFew(
          PolicyRule.MIN_SITES, "the number of sites in the run is " + sites, policy.minSites());
    }
  }

  /** Checks that the site may release the statistics that a run without a declared schema needs. */
  public void requireStatistics(boolean isPrivateRun) {
    if (isPrivateRun || policy.budget().isPresent()) {
      throw new RefusedException(
          PolicyRule.PRIVACY_SCHEMA,
          "differential privacy requires a declared schema: write one with 'starling schema', and"
              + " pass it with --schema"
              + (isPrivateRun ? "" : "; this site has a budget, so add --dp-epsilon too"));
    }
    if (!policy.releasesStatistics()) {
      throw new RefusedException(
          PolicyRule.RELEASE_STATISTICS,
          "this site releases no column statistics: declare a schema with --schema");
    }
  }

  /**
   * Checks a run's (ε, δ) against the whole budget. The privacy ledger checks what is left of it.
   *
   * @param epsilon 0 if the run leaves the choice to the site
   */
  public void requirePrivacy(double epsilon, double delta) {
    SitePolicy.Budget budget = policy.budget().orElse(null);
    if (budget == null || epsilon == 0) {
      return;
    }
    if (!(epsilon <= budget.epsilon() && delta <= budget.delta())) {
      throw new RefusedException(
          PolicyRule.PRIVACY_BUDGET,
          "the run asks for ε = %s, δ = %s, and this site's budget is ε = %s, δ = %s"
              .formatted(
                  Setting.format(epsilon),
                  Setting.format(delta),
                  Setting.format(budget.epsilon()),
                  Setting.format(budget.delta())));
    }
  }

  private static RefusedException tooFew(PolicyRule rule, String found, int least) {
    return new RefusedException(rule, found + ", and this site requires at least " + least);
  }
}

package dev.starling.ops.results;

import dev.starling.data.Target;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.SiteReportJson;
import java.util.List;
import java.util.Optional;

/**
 * The input of the submitter's {@code report.html}: what the sites of a run have released. Every
 * text in it may come from another party.
 *
 * @param model the kind of model, such as {@code logistic}
 * @param mixed the sites in the final mean; empty if the submitter has got no model
 * @param unverified one line for each check that the run did not allow
 */
public record ReleasedResults(
    String runId,
    String model,
    Target target,
    List<String> mixed,
    List<SiteReportJson.Entry> sites,
    Optional<PooledCurve> curve,
    List<String> warnings,
    List<String> unverified) {}

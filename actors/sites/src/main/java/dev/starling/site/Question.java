package dev.starling.site;

import dev.starling.federation.SiteRequest;

/** A command's question to a site. Each may be repeated, and gets one {@link Answer}. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public sealed interface Question extends SiteMessage {
  /** Asks for the {@link Answer.Status}. */
  record GetStatus() implements Question {}

  /** A question that the site checks against its policy. */
  sealed interface WithRequest extends Question {
    SiteRequest request();
  }

  /** Asks for the {@link Answer.Holdings}, before a run. */
  record Survey(SiteRequest request) implements WithRequest {}

  /** Asks for the {@link Answer.Holdings}, without a run. */
  record GetStatistics(SiteRequest request) implements WithRequest {}

  /**
   * Asks for the {@link Answer.Scores} of the request's start model. Without the model, the site
   * only checks the request, and answers {@link Answer.Done}.
   */
  record Evaluate(SiteRequest request) implements WithRequest {}

  /**
   * Asks whether the policy allows a {@link SiteRequest#outline}; the answer is {@link
   * Answer.Done}.
   */
  record Outline(SiteRequest request) implements WithRequest {}

  /**
   * Asks for the {@link Answer.Histograms}, with a request that lacks only its embeddings. Only a
   * site that has accepted an outline of the model {@code tabular} is asked.
   */
  record GetHistograms(SiteRequest request) implements WithRequest {}

  /**
   * Asks the site to read its tables for a complete request, and for its {@link Answer.Consent}.
   */
  record Proposal(SiteRequest request) implements WithRequest {}

  /**
   * Starts a run.
   *
   * @param ticket the complete request, signed so that sites can pass it on to each other
   */
  record Start(byte[] ticket) implements Question {}

  /**
   * Asks for the {@link Answer.Outcome}; the answer is {@link Answer.Running} until there is one.
   */
  record GetOutcome(String runId) implements Question {}

  /** Ends a run's training early. */
  record StopRun(String runId) implements Question {}

  /** Shuts the site of that name down. */
  record StopSite(String name) implements Question {}
}

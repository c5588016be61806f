package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteRequest;
import java.util.List;

/**
 * The protocol of sites: a {@link Call} and its {@link Reply}, which carry the other messages as
 * signed bytes.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public interface SiteMessage extends ControlMessage {

  /**
   * Asks a site a question.
   *
   * @param signed a {@link Question}, serialized and signed by the caller
   */
  record Call(boolean isFromPeer, byte[] signed, ActorRef<Reply> replyTo) implements SiteMessage {}

  /**
   * Answers a call.
   *
   * @param refusal one line without any of the site's data; empty if the site answers
   * @param isOfData whether the site's data are unreadable or unsuitable
   * @param signed the answer, encrypted for the caller and signed by the site
   */
  record Reply(String refusal, boolean isOfData, byte[] signed) implements SiteMessage {}

  /**
   * Asks a site to stop; the {@link Reply} carries a refusal or nothing.
   *
   * @param isOfSite whether the site is to leave; otherwise its run is to end
   * @param signed the name of the site or the id of the run, signed by the caller
   */
  record Stop(boolean isOfSite, byte[] signed, ActorRef<Reply> replyTo) implements SiteMessage {}

  /** The content of a call. */
  interface Question extends SiteMessage {
    String runId();
  }

  /** Asks for {@link Holdings}; from the submitter. */
  record Survey(SiteRequest request) implements Question {
    @Override
    public String runId() {
      return request.runId();
    }
  }

  /** Asks for {@link Consent}; from the submitter. */
  record Proposal(SiteRequest request) implements Question {
    @Override
    public String runId() {
      return request.runId();
    }
  }

  /** Asks for the {@link Outcome}; from the submitter. */
  record GetOutcome(String runId) implements Question {}

  /** Asks for the {@link Ticket}; from a peer. */
  record GetTicket(String runId) implements Question {}

  /**
   * Asks for the {@link FinalModel}; from a peer.
   *
   * @param sites addresses of the sites whose models the peer mixes
   */
  record GetFinalModel(String runId, List<String> sites) implements Question {}

  /**
   * The content of a reply.
   *
   * @param runId ties the answer to its question, so that it cannot be replayed in another run
   * @param site the name of the site that answers
   */
  record Answer(String runId, String site, SiteMessage content) implements SiteMessage {}

  /** The answer of a site that does not have what was asked for, or not yet. */
  record Unavailable() implements SiteMessage {}

  /**
   * @param rows training rows, with noise under differential privacy
   * @param statistics as JSON; empty if the schema is declared
   * @param peers the names that the site's policy accepts as peers
   * @param epsilonLeft the most that a run can ask for at {@code delta}; 0 if the site has no
   *     budget
   */
  record Holdings(int rows, String statistics, double epsilonLeft, double delta, List<String> peers)
      implements SiteMessage {}

  /**
   * @param warnings about the site's columns, without values
   */
  record Consent(List<String> warnings) implements SiteMessage {}

  /**
   * @param proposal the {@link Proposal} as the submitter signed it
   * @param secret encrypts the run's frames; neither submitter nor coordinator is sent it
   */
  record Ticket(byte[] proposal, RunSecret secret) implements SiteMessage {}

  /**
   * @param theta empty if the site's learner has no usable model
   * @param hasMinSteps whether the site made the least steps of its policy
   * @param minSites least sites of its policy, which holds for every mean that includes the model
   */
  record FinalModel(float[] theta, boolean hasMinSteps, int minSites) implements SiteMessage {}

  /**
   * @param theta the mean of the final models; empty if withheld
   * @param mixed the sites behind that mean
   * @param withheld why the model is withheld; empty if it is not
   * @param modelsDiffer whether the models behind that mean differ; false if it is withheld
   * @param warnings as in {@link Consent}, which a site that joined later never sent
   */
  record Outcome(
      SiteReport report,
      float[] theta,
      List<String> mixed,
      String withheld,
      boolean modelsDiffer,
      List<String> warnings)
      implements SiteMessage {}
}

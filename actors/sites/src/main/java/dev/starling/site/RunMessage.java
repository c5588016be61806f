package dev.starling.site;

import dev.starling.federation.AddedKey;
import dev.starling.federation.SiteRequest;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/** A message from one site to another about a run. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public sealed interface RunMessage extends SiteMessage {
  String runId();

  /**
   * The sender's state, sent regularly and at each change.
   *
   * @param ticketSha256 keeps sites apart to which a submitter gave different requests under one id
   * @param sentNs by the sender's clock
   * @param echoNs the {@code sentNs} of the latest heartbeat from the receiver
   * @param hearsYou whether that heartbeat is recent
   * @param sentBytes the sender's count of the bytes that it has pushed to the receiver
   * @param receivedBytes the latest such count from the receiver; stands in for a lost {@link
   *     Receipt}
   * @param votes the sender's vote, if it has signed one
   * @param nonces by site, of the sender and its linked peers; see {@link RelayedLinks}
   * @param proofs answers to such nonces, of the sender and its linked peers
   */
  @RecordBuilder
  record Heartbeat(
      String runId,
      String ticketSha256,
      long sentNs,
      long echoNs,
      boolean hearsYou,
      long sentBytes,
      long receivedBytes,
      SiteState state,
      @AddedKey List<SignedVote> votes,
      @AddedKey Map<String, Long> nonces,
      @AddedKey List<LivenessProof> proofs)
      implements RunMessage, RunMessageHeartbeatBuilder.With {}

  /**
   * One slice of a push, or one frame of an exchange.
   *
   * @param sequence the learner's number of the push
   * @param version the sender's own version when the push began
   * @param integral the integral term of the sender's gossip-rate controller
   * @param demand an encoded {@link dev.starling.gossiprate.NodeDemand}
   * @param versions the sender's version vector by site name; empty except in the first slice
   * @param offset the slice's position in θ
   * @param sentNs by the sender's clock
   * @param sentBytes the sender's count of pushed bytes, including this slice
   * @param values as {@link dev.starling.params.SliceQuantizer} encodes them
   * @param kind the name of the {@link dev.starling.learning.message.FrameKind} in an exchange,
   *     which also gives the other fields their meaning; empty in a push
   */
  @RecordBuilder
  record Push(
      String runId,
      long sequence,
      long version,
      double integral,
      long demand,
      Map<String, Long> versions,
      int offset,
      long sentNs,
      long sentBytes,
      byte[] values,
      @AddedKey String kind)
      implements RunMessage, RunMessagePushBuilder.With {}

  /** Acknowledges a {@link Push} by repeating two of its fields. */
  record Receipt(String runId, long sentNs, long sentBytes) implements RunMessage {}

  /** Tells a site that may take part of a run in progress. */
  record Invitation(String runId) implements RunMessage {}

  /** Asks for a message that is too large to repeat unasked. */
  record Ask(String runId, Item item) implements RunMessage {}

  /** The messages that a site can {@link Ask} for. */
  enum Item {
    OFFER,
    TICKET,
    FINAL_MODEL,
    MEAN
  }

  /** Lets an invited site check a run against its policy before it sees any of the run's data. */
  record Offer(String runId, String submitter, SiteRequest outline) implements RunMessage {}

  /** Passes on the ticket of a {@link Question.Start}. */
  record Ticket(String runId, byte[] ticket) implements RunMessage {}

  /**
   * A site's model after its last step.
   *
   * @param theta empty if the site has no usable model
   * @param hasMinSteps whether the site made the least steps of its policy
   * @param isCurrent false if the site was absent at the end of the training
   */
  record FinalModel(String runId, float[] theta, boolean hasMinSteps, boolean isCurrent)
      implements RunMessage {}

  /**
   * A mean of final models.
   *
   * @param isDecided whether the mean is the run's result; otherwise the sender has voted for it
   * @param votes the signed votes that the sender has for a decided mean
   */
  record Mean(String runId, FinalMix mix, boolean isDecided, @AddedKey List<SignedVote> votes)
      implements RunMessage {}
}

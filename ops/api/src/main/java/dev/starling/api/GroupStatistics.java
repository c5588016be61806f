package dev.starling.api;

/**
 * The gossip of one {@link GroupMember} since it joined. A push is a request or a reply of an
 * exchange, or a whole model.
 *
 * @param pushesApplied complete pushes that were mixed into the parameters
 * @param pushesRejected pushes with a missing frame, or with values that are not finite
 * @param bits bits per parameter of an exchange
 * @param stalenessSteps steps of a peer that the parameters lack, as a recent mean over the peers
 */
public record GroupStatistics(
    long pushesSent,
    long pushesApplied,
    long pushesRejected,
    long bytesSent,
    int bits,
    double stalenessSteps) {}

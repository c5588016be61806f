package dev.starling.api;

/**
 * The gossip of one {@link GroupMember} since it joined.
 *
 * @param pushesApplied complete pushes that were mixed into the parameters
 * @param pushesRejected pushes with a missing frame, or with values that are not finite
 * @param bits bits per parameter of a push to another machine
 * @param stalenessSteps steps of a peer that the parameters lack, as a recent mean over the peers
 */
public record GroupStatistics(
    long pushesSent,
    long pushesApplied,
    long pushesRejected,
    long bytesSent,
    int bits,
    double stalenessSteps) {}

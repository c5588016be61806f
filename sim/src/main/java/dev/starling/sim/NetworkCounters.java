package dev.starling.sim;

/**
 * The fate of the messages handed to the simulated network, including control messages. The counts
 * satisfy {@code sent + duplicated = delivered + lost + inFlight}.
 *
 * @param sent messages whose sending began
 * @param duplicated second copies made by the network
 * @param delivered copies of which at least one frame reached the receiver
 * @param lost copies of which no frame did
 * @param inFlight copies with frames still in flight
 * @param framesFaulty frames lost to injected loss or a partition
 * @param framesAbsent frames for an absent learner, or from one that crashed while sending
 * @param framesWithheld frames not sent because their source diverged during the push
 * @param bytes size of all frames sent, including headers
 * @param copiedBytes size of the parameters copied because they did not arrive instantly
 */
public record NetworkCounters(
    long sent,
    long duplicated,
    long delivered,
    long lost,
    long inFlight,
    long framesFaulty,
    long framesAbsent,
    long framesWithheld,
    long bytes,
    long copiedBytes) {}

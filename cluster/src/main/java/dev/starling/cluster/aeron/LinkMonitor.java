package dev.starling.cluster.aeron;

import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

/**
 * Derives from samples whether the link to a peer works, and how fast it is when it is saturated.
 *
 * <p>The link makes progress while its streams are connected and the peer acknowledges what they
 * send. A peer acknowledges what its lanes have consumed, so a busy peer makes no progress either,
 * but its media driver still answers a ping. The link is therefore <em>broken</em> after {@link
 * #BROKEN_NS} (3 s) without progress if a ping has failed, and after {@link #UNEXPLAINED_NS} (15 s)
 * in any case. It is <em>silent</em> if it is broken and a lane has wanted to send meanwhile. Pure;
 * used under the data plane's lock.
 */
final class LinkMonitor {
  /** Several status messages are overdue by then. */
  static final long SUSPECT_NS = TimeUnit.SECONDS.toNanos(1);

  static final long BROKEN_NS = TimeUnit.SECONDS.toNanos(3);
  static final long UNEXPLAINED_NS = TimeUnit.SECONDS.toNanos(15);

  /** Covers TCP's slow start, and many losses where there are enough of them to matter. */
  static final long RATE_NS = TimeUnit.SECONDS.toNanos(2);

  /** Streams that refuse no frame for this long are not saturated. */
  private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private long acknowledgedBytes;
  private long progressNs;

  /** The later of the last progress and the opening of the current streams. */
  private long trustedNs;

  private boolean hasFailedPing;
  private long failedPingNs;
  private boolean wasWanted;
  private boolean isSilent;
  private int silences;
  private long endedSilencesNs;
  private long fullNs;
  private long rateFromNs;
  private long rateFromBytes;

  LinkMonitor(long nowNs) {
    progressNs = nowNs;
    failedPingNs = nowNs - UNEXPLAINED_NS;
    onOpened(nowNs);
  }

  /** Records that new streams have replaced the old ones. A silence goes on until they work. */
  void onOpened(long nowNs) {
    acknowledgedBytes = 0;
    trustedNs = nowNs;
    hasFailedPing = false;
    fullNs = nowNs;
    rateFromNs = nowNs;
    rateFromBytes = 0;
  }

  /** Records the result of a ping over the transport of the current streams. */
  void onPing(boolean isAnswered, long nowNs) {
    hasFailedPing = !isAnswered;
    failedPingNs = isAnswered ? failedPingNs : nowNs;
  }

  /**
   * Takes a sample.
   *
   * @return the rate in bytes per second, each time the streams have been saturated for {@link
   *     #RATE_NS}
   */
  OptionalDouble onSample(LinkSample sample, long nowNs) {
    boolean hasProgress =
        sample.isConnected()
            && (!sample.hasUnacknowledged() || sample.acknowledgedBytes() != acknowledgedBytes);
    acknowledgedBytes = sample.acknowledgedBytes();
    if (hasProgress) {
      endedSilencesNs = silentNs(nowNs);
      isSilent = false;
      wasWanted = false;
      hasFailedPing = false;
      progressNs = nowNs;
      trustedNs = nowNs;
    } else {
      wasWanted |= sample.wasWanted();
      if (!isSilent && wasWanted && isBroken(nowNs)) {
        isSilent = true;
        silences++;
      }
    }
    return measureRate(sample, nowNs);
  }

  private OptionalDouble measureRate(LinkSample sample, long nowNs) {
    if (sample.wasFull()) {
      fullNs = nowNs;
    }
    boolean isSaturated = nowNs - fullNs < IDLE_NS && !isSuspect(nowNs);
    long elapsedNs = nowNs - rateFromNs;
    if (isSaturated && elapsedNs < RATE_NS) {
      return OptionalDouble.empty();
    }
    long bytes = acknowledgedBytes - rateFromBytes;
    rateFromNs = nowNs;
    rateFromBytes = acknowledgedBytes;
    return isSaturated ? OptionalDouble.of(bytes * 1e9 / elapsedNs) : OptionalDouble.empty();
  }

  /** Returns whether the link has made no progress for so long that a ping should tell why. */
  boolean isSuspect(long nowNs) {
    return nowNs - trustedNs >= SUSPECT_NS;
  }

  boolean isBroken(long nowNs) {
    return nowNs - trustedNs >= (hasFailedPing ? BROKEN_NS : UNEXPLAINED_NS);
  }

  /** Returns whether the link is broken although no ping has failed for {@link #UNEXPLAINED_NS}. */
  boolean isBrokenWithoutCause(long nowNs) {
    return isBroken(nowNs) && nowNs - failedPingNs >= UNEXPLAINED_NS;
  }

  boolean isSilent() {
    return isSilent;
  }

  int silences() {
    return silences;
  }

  /** Returns the total duration of all silences, including a current one. */
  long silentNs(long nowNs) {
    return endedSilencesNs + (isSilent ? nowNs - progressNs : 0);
  }
}

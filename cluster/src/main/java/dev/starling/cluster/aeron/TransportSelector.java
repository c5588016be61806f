package dev.starling.cluster.aeron;

import static dev.starling.cluster.aeron.LinkTransport.TCP;
import static dev.starling.cluster.aeron.LinkTransport.UDP;

import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Chooses between TCP and UDP for the link to one peer, and decides when to ping.
 *
 * <ol>
 *   <li>A new link uses TCP if the TCP data port answers a ping, and otherwise UDP.
 *   <li>A {@linkplain LinkMonitor broken} link changes to the other transport if that one answers.
 *       While neither answers, the streams stay. Streams that do not connect although their own
 *       transport answers are opened anew, because Aeron does not retry a failure to allocate a
 *       log.
 *   <li>Without BBR, random loss limits TCP to about 1.2 · MSS / (RTT · √loss) (Mathis et al.
 *       1997), which on a long path is less than UDP carries with its fixed window. A saturated TCP
 *       link on such a path that has less than half of one UDP window per round trip therefore
 *       tries UDP, and keeps it if it is clearly faster.
 *   <li>A link on UDP returns to TCP when TCP answers again. The waits between such returns, and
 *       between the trials of rule 3, double, until TCP has been in use for {@link #MAX_WAIT_NS}.
 * </ol>
 *
 * <p>A link that makes progress over TCP is not pinged. Pure; used under the data plane's lock.
 */
final class TransportSelector {
  /** The pause between two pings of a suspect link. */
  static final long PING_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The pause between two pings of a TCP port that is not in use, and the first wait of rule 4. */
  static final long RETURN_NS = TimeUnit.SECONDS.toNanos(5);

  /** The first wait after a trial of UDP, which costs a few seconds on the slower transport. */
  static final long TRIAL_PAUSE_NS = TimeUnit.SECONDS.toNanos(60);

  static final long MAX_WAIT_NS = TimeUnit.MINUTES.toNanos(10);

  /** On shorter paths TCP recovers from a loss so soon that UDP is no faster. */
  private static final long LONG_PATH_NS = TimeUnit.MILLISECONDS.toNanos(2);

  /** A smaller lead may be noise, or Aeron's headers, which count as bytes of a stream. */
  private static final double UDP_LEAD = 1.25;

  /** An answer counts for as long as a failing ping over the other transport may take. */
  private static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(3);

  private final Set<LinkTransport> allowed;
  private final boolean hasBbr;
  private final int udpWindowBytes;
  private final LinkMonitor monitor;
  private final Map<LinkTransport, Pings> pings = new EnumMap<>(LinkTransport.class);
  private LinkTransport transport;
  private boolean isSettled;
  private long roundTripNs = -1;
  private long returnNs;
  private long returnWaitNs = RETURN_NS;
  private long trialNs;
  private long trialWaitNs = TRIAL_PAUSE_NS;

  /** During a trial of UDP, the rate of TCP in bytes per second; otherwise NaN. */
  private double tcpRate = Double.NaN;

  private boolean wantsTrial;
  private boolean wantsNewStreams;
  private long usedSinceNs;

  private static final class Pings {
    boolean isRunning;
    boolean isAnswered;
    long endedNs;
  }

  /**
   * @param allowed TCP, UDP or both
   * @param hasBbr whether this node's connections use BBR
   * @param udpWindowBytes the bytes that a UDP stream can have in flight
   */
  TransportSelector(Set<LinkTransport> allowed, boolean hasBbr, int udpWindowBytes, long nowNs) {
    this.allowed = allowed;
    this.hasBbr = hasBbr;
    this.udpWindowBytes = udpWindowBytes;
    monitor = new LinkMonitor(nowNs);
    transport = allowed.contains(TCP) ? TCP : UDP;
    isSettled = transport == UDP;
    trialNs = nowNs;
    usedSinceNs = nowNs;
    for (LinkTransport each : allowed) {
      pings.put(each, new Pings());
      pings.get(each).endedNs = nowNs - RETURN_NS;
    }
  }

  LinkTransport transport() {
    return transport;
  }

  /** Returns whether the first ping has decided the transport and measured the round trip. */
  boolean isSettled() {
    return isSettled;
  }

  /** Returns the shortest round-trip time of all pings, or -1. */
  long roundTripNs() {
    return roundTripNs;
  }

  /** Returns whether the streams should be replaced, even if they have the selected transport. */
  boolean wantsNewStreams() {
    return wantsNewStreams;
  }

  /**
   * Records which streams the link has after an attempt to open new ones. If the media driver
   * refused them, the old transport counts as selected again.
   */
  void onOpened(LinkTransport actual, long nowNs) {
    transport = actual;
    wantsNewStreams = false;
    monitor.onOpened(nowNs);
  }

  LinkMonitor monitor() {
    return monitor;
  }

  /** Returns whether to ping over a transport now. The caller must then call {@link #onPing}. */
  boolean beginPing(LinkTransport over, long nowNs) {
    Pings state = pings.get(over);
    if (state == null || state.isRunning) {
      return false;
    }
    long pauseNs = nowNs - state.endedNs;
    if (!isSettled) {
      state.isRunning = over == TCP;
    } else if (monitor.isSuspect(nowNs) || (wantsTrial && over == UDP)) {
      state.isRunning = pauseNs >= PING_PAUSE_NS;
    } else {
      state.isRunning = over == TCP && mayReturn(nowNs) && pauseNs >= RETURN_NS;
    }
    return state.isRunning;
  }

  /**
   * Takes the result of a ping.
   *
   * @param measuredNs the round-trip time; empty without an answer
   */
  void onPing(LinkTransport over, OptionalLong measuredNs, long nowNs) {
    Pings state = pings.get(over);
    state.isRunning = false;
    state.isAnswered = measuredNs.isPresent();
    state.endedNs = nowNs;
    measuredNs.ifPresent(ns -> roundTripNs = roundTripNs < 0 ? ns : Math.min(roundTripNs, ns));
    if (!isSettled) {
      isSettled = true;
      returnNs = nowNs;
      use(state.isAnswered || !allowed.contains(UDP) ? TCP : UDP, nowNs);
    } else if (over == transport) {
      monitor.onPing(state.isAnswered, nowNs);
    } else if (over == TCP && state.isAnswered && mayReturn(nowNs)) {
      use(TCP, nowNs);
    } else if (over == UDP && wantsTrial) {
      beginTrial(state.isAnswered, nowNs);
    }
  }

  /** Takes a sample of the streams over the current transport. */
  void onSample(LinkSample sample, long nowNs) {
    monitor.onSample(sample, nowNs).ifPresent(rate -> onSaturated(rate, nowNs));
    if (transport == TCP && nowNs - usedSinceNs >= MAX_WAIT_NS) {
      returnWaitNs = RETURN_NS;
      trialWaitNs = TRIAL_PAUSE_NS;
    }
    boolean isReceiverBusy = sample.isConnected() && answers(transport, nowNs);
    if (!monitor.isBroken(nowNs) || isReceiverBusy) {
      return;
    }
    LinkTransport other = transport == TCP ? UDP : TCP;
    if (answers(other, nowNs)) {
      tcpRate = Double.NaN;
      if (other == UDP) {
        returnNs = nowNs + returnWaitNs;
        returnWaitNs = Math.min(MAX_WAIT_NS, 2 * returnWaitNs);
      }
      use(other, nowNs);
    } else {
      wantsNewStreams = monitor.isBrokenWithoutCause(nowNs);
    }
  }

  private boolean answers(LinkTransport over, long nowNs) {
    Pings state = pings.get(over);
    return state != null && state.isAnswered && nowNs - state.endedNs < ANSWER_NS;
  }

  private void onSaturated(double bytesPerSecond, long nowNs) {
    if (transport == UDP) {
      boolean hasLostTrial = bytesPerSecond <= UDP_LEAD * tcpRate;
      tcpRate = Double.NaN;
      if (hasLostTrial) {
        use(TCP, nowNs);
      }
    } else if (!hasBbr
        && allowed.contains(UDP)
        && nowNs - trialNs >= 0
        && roundTripNs >= LONG_PATH_NS
        && bytesPerSecond < 0.5 * udpWindowBytes * 1e9 / roundTripNs) {
      wantsTrial = true;
      tcpRate = bytesPerSecond;
    }
  }

  private void beginTrial(boolean isUdpAnswered, long nowNs) {
    wantsTrial = false;
    trialNs = nowNs + trialWaitNs;
    returnNs = trialNs;
    trialWaitNs = Math.min(MAX_WAIT_NS, 2 * trialWaitNs);
    if (isUdpAnswered) {
      use(UDP, nowNs);
    }
  }

  private boolean mayReturn(long nowNs) {
    return transport == UDP && nowNs - returnNs >= 0;
  }

  private void use(LinkTransport next, long nowNs) {
    transport = next;
    usedSinceNs = nowNs;
    wantsTrial = false;
    monitor.onOpened(nowNs);
  }
}

package dev.starling.site;

import dev.starling.federation.Participation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Another site of a run, as this site knows it from its heartbeats. Used by one thread. */
final class RunPeer {
  /**
   * A peer is silent after this time without a message. It is short, because a site spends budget
   * until it notices an outage, whereas a needless pause costs only its duration.
   */
  static final long SILENT_NS = 2_000_000_000;

  /**
   * A peer that has not been linked for this long is absent: nobody waits for it, and the reports
   * say so.
   */
  static final long ABSENT_NS = 5_000_000_000L;

  /** Further absences are merged into the last, so that a flapping link fills no message. */
  private static final int MAX_ABSENCES = 100;

  final String name;

  /** The id of the peer's learner. Sites that join later may have other ids at other sites. */
  final int slot;

  final PushWindow window = new PushWindow();

  private final List<Participation.Absence> absences;
  private SiteState state;
  private boolean hasBeenHeard;
  private long heardNs;
  private boolean isHeard;
  private boolean hearsThisSite;
  private boolean isLinked;
  private long activeNs;
  private long lastPresentMs;
  private long theirNs;
  private long echoNs;
  private boolean isAsked;
  private long askedNs;
  private long receivedBytes;
  private long receiptBytes;
  private boolean hasWithheld;

  RunPeer(int slot, Participation known, long nowNs) {
    this.slot = slot;
    name = known.site();
    state = SiteState.UNKNOWN.withProgress(known.progress());
    absences = new ArrayList<>(known.absences());
    absences.removeIf(absence -> !absence.hasReturned());
    lastPresentMs = known.lastPresentMs();
    activeNs = nowNs;
  }

  /** Returns the peer's latest state, however old. */
  SiteState state() {
    return state;
  }

  void onHeartbeat(RunMessage.Heartbeat heartbeat, long nowNs) {
    hasBeenHeard = true;
    heardNs = nowNs;
    state = heartbeat.state();
    hearsThisSite = heartbeat.hearsYou();
    theirNs = heartbeat.sentNs();
    echoNs = heartbeat.echoNs();
    receivedBytes = heartbeat.sentBytes();
    window.acknowledge(heartbeat.receivedBytes());
  }

  /** Notes bytes from the peer, whose heartbeats may be queued behind a long message. */
  void onTraffic(long nowNs) {
    heardNs = nowNs;
  }

  /** Counts a slice, and returns whether it is time for a receipt. */
  boolean onPush(RunMessage.Push push) {
    receivedBytes = push.sentBytes();
    boolean isDue = Math.abs(receivedBytes - receiptBytes) >= PushWindow.RECEIPT_BYTES;
    receiptBytes = isDue ? receivedBytes : receiptBytes;
    return isDue;
  }

  RunMessage.Heartbeat heartbeat(String runId, String ticketSha256, SiteState own, long nowNs) {
    return new RunMessage.Heartbeat(
        runId,
        ticketSha256,
        nowNs,
        theirNs,
        isHeard,
        window.sentBytes(),
        receivedBytes,
        own,
        List.of(),
        Map.of(),
        List.of());
  }

  /** Brings all that follows from the time up to date. */
  void update(long nowNs, long nowMs) {
    boolean wasLinked = isLinked;
    isHeard = hasBeenHeard && nowNs - heardNs <= SILENT_NS;
    isLinked = isHeard && hearsThisSite && state.phase().takesPart();
    if (isLinked) {
      activeNs = !wasLinked || state.phase() != SiteState.Phase.WAITING ? nowNs : activeNs;
    }
    if (isLinked || (isHeard && state.hasMean())) {
      if (isLong(nowMs - lastPresentMs)) {
        long fromMs =
            absences.size() < MAX_ABSENCES
                ? lastPresentMs
                : absences.remove(MAX_ABSENCES - 1).fromMs();
        absences.add(new Participation.Absence(fromMs, nowMs, true));
      }
      lastPresentMs = nowMs;
    }
  }

  private static boolean isLong(long ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms) >= ABSENT_NS;
  }

  /** Returns whether a heartbeat of this run has ever come from the peer to this process. */
  boolean hasBeenHeard() {
    return hasBeenHeard;
  }

  boolean isHeard() {
    return isHeard;
  }

  /** Returns whether the two sites hear each other, and the peer takes part. */
  boolean isLinked() {
    return isLinked;
  }

  /**
   * Returns whether the peer should be waited for: it works, or did so or became linked a moment
   * ago. A peer that stays linked but lacks enough links of its own is not waited for.
   */
  boolean isExpected(long nowNs) {
    boolean isOut = state.phase() == SiteState.Phase.FAULT || hasGivenUp();
    return !isOut && nowNs - activeNs < ABSENT_NS;
  }

  /** Returns whether the run is over at the peer without a mean that can be released. */
  boolean hasGivenUp() {
    return hasWithheld || (state.phase() == SiteState.Phase.ENDED && !state.hasMean());
  }

  /** Notes that the peer has ended the run with a mean that it withholds. */
  void onWithheld() {
    hasWithheld = true;
  }

  void onAnswered() {
    isAsked = false;
  }

  void onAsked(long nowNs) {
    isAsked = true;
    askedNs = nowNs;
  }

  /**
   * Returns whether the answer to the last {@link RunMessage.Ask} may be on its way. Messages keep
   * their order, so the answer is lost once the peer echoes a later heartbeat.
   */
  boolean isAnswering() {
    return isAsked && isHeard && echoNs - askedNs <= 0;
  }

  Participation participation(long nowMs) {
    List<Participation.Absence> all = new ArrayList<>(absences);
    if (isLong(nowMs - lastPresentMs)) {
      all.add(new Participation.Absence(lastPresentMs, nowMs, false));
    }
    return new Participation(name, state.progress(), all, lastPresentMs);
  }
}

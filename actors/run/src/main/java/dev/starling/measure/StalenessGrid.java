package dev.starling.measure;

import dev.starling.check.Check;
import dev.starling.version.Origins;
import dev.starling.version.VersionVector;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Measures exact staleness on a regular time grid. The host takes the measurements, and learners
 * never see them. Row k holds each learner's version vector, recorded as soon as possible after
 * {@code startNs + k·intervalNs}. Once all live learners have recorded the row, it is joined: each
 * holder's knowledge of an origin is compared with that origin's own version at the same instant.
 * The error is the offset between the nodes' grids, which {@link #catchUp} keeps small, times the
 * update rate.
 *
 * <p>The staleness is the mean over all ordered pairs, after a burn-in of five predicted ages. A
 * restarted learner counts once it has a model. Nodes align their grids, so their wall clocks need
 * not agree. An offset of about the one-way delay remains, which makes the staleness of a pair too
 * high in one direction and too low in the other.
 *
 * <p>In a cluster, each node joins the pairs whose holders it hosts. Nodes exchange the own
 * versions of their tracked learners, several rows at a time ({@link #takeOwn}, {@link
 * #recordOwn}), and a row waits for those as it does for a late local learner. The nodes' {@link
 * StalenessPart}s add up. A late, lost or duplicated message may cost rows but never corrupts one,
 * because a row accepts only data for its own index.
 *
 * <p>{@link GridRing} limits the number of open rows. A row that is overwritten before it is
 * complete is dropped and counted, as are rows that are open while learners migrate between nodes.
 *
 * <p>Thread-safe. Each learner must be recorded in ascending row order.
 */
public final class StalenessGrid {
  /** The most versions sent to other nodes in one message: 128 KiB. */
  private static final int MAX_VERSIONS_SENT = 1 << 14;

  /** About fifty times as long as it takes to record and join one pair. */
  private static final long LEAST_NS_PER_PAIR = 500;

  private final Origins origins;
  private final long intervalNs;
  private final GridRing ring;
  private final UpdateHistory history;

  /** The time of row 0. Never increases; lanes read it without the lock. */
  private volatile long startNs;

  private RowMembers members;
  private StalenessAccumulator accumulator;
  private int updateLength = 1;
  private double sumRows;
  private double sumUpdates;
  private double sumVersions;
  private long measuredFrom;
  private double dropped;
  private long nextIndex;
  private long nextToJoin;
  private long sentUntil;

  /**
   * Creates a grid that expects all learners on this node and measures from row 0.
   *
   * @param intervalNs time between two rows, above 0
   * @param startNs the time of row 0
   */
  public StalenessGrid(int learners, Origins origins, long intervalNs, long startNs) {
    if (learners != origins.learners()) {
      throw new IllegalArgumentException(
          "origins of " + origins.learners() + " learners for a grid of " + learners);
    }
    Check.argument(intervalNs >= 1, "interval must be at least 1 ns, was %s", intervalNs);
    this.origins = origins;
    this.intervalNs = intervalNs;
    this.startNs = startNs;
    ring = new GridRing(origins, learners);
    BitSet all = new BitSet(learners);
    all.set(0, learners);
    members = RowMembers.of(origins, all, all);
    history = new UpdateHistory(origins.count());
    accumulator = new StalenessAccumulator(origins, history, intervalNs, 0);
  }

  /**
   * Returns the interval of a grid in real time: {@code wantedSeconds}, or as much longer as keeps
   * the rows to a small share of one core. The ring then spans seconds at any number of learners.
   */
  public static long realIntervalNs(Origins origins, double wantedSeconds) {
    long pairs = (long) origins.learners() * origins.count();
    return Math.max((long) (wantedSeconds * 1e9), pairs * LEAST_NS_PER_PAIR);
  }

  /**
   * Counts {@code length} consecutive versions as one update in the rows that begin from now on;
   * see {@link dev.starling.gossiprate.GossipPlan}.
   */
  public synchronized void setUpdateLength(int length) {
    updateLength = length;
  }

  /** Returns the time at which row {@code gridIndex} is due. */
  public long timeNs(long gridIndex) {
    return startNs + gridIndex * intervalNs;
  }

  /** Returns the time from row 0 until {@code nowNs}. */
  public long elapsedNs(long nowNs) {
    return nowNs - startNs;
  }

  /**
   * Moves the grid earlier if another node's grid is ahead, because this node started late or has a
   * slower clock. A message only ever arrives late, so no grid overtakes the earliest one, and the
   * offset falls to the shortest delay of any message. Wall clocks need not agree. This is the
   * synchronization of physical clocks in Lamport, "Time, Clocks, and the Ordering of Events in a
   * Distributed System" (1978), with a minimum delay of 0.
   *
   * <p>One call moves the grid by at most half of {@link #timeoutNs}, which bounds the rows that a
   * wrong value makes due at once.
   *
   * @param otherElapsedNs the other node's {@link #elapsedNs} when it sent its message
   * @param nowNs when this node received the message
   */
  public synchronized void catchUp(long otherElapsedNs, long nowNs) {
    long ownNs = elapsedNs(nowNs);
    if (otherElapsedNs > ownNs) {
      startNs = nowNs - Math.min(otherElapsedNs, ownNs + timeoutNs() / 2);
    }
  }

  /**
   * Returns the first row to be recorded by a lane whose clocks start at {@code nowNs}; the lane
   * cannot report earlier rows.
   */
  public long firstIndexFrom(long nowNs) {
    long sinceStartNs = nowNs - startNs;
    // Row 0 may be recorded slightly late, because nothing has happened yet.
    return sinceStartNs < intervalNs ? 0 : (sinceStartNs + intervalNs - 1) / intervalNs;
  }

  /** Returns the first row that no local learner has recorded yet. */
  public synchronized long nextIndex() {
    return nextIndex;
  }

  /** Returns the time at which row {@link #nextIndex()} is due. */
  public synchronized long nextNs() {
    return timeNs(nextIndex);
  }

  /** Returns how long a row waits for late learners, in nanoseconds. */
  public synchronized long timeoutNs() {
    return ring.depth() * intervalNs;
  }

  /**
   * Records the versions that the local {@code learner} knew at the {@link #timeNs} of {@code
   * gridIndex}, and joins the row if it is now complete.
   *
   * @param isAwaiting whether the learner has restarted and waits for a model. It then counts as an
   *     origin but not as a holder, because it holds nothing that could be stale.
   */
  public synchronized void record(
      int learner, long gridIndex, VersionVector versions, boolean isAwaiting) {
    GridRow row = open(gridIndex);
    if (row != null) {
      nextIndex = Math.max(nextIndex, gridIndex + 1);
      row.put(learner, versions, isAwaiting);
      joinIfComplete(row);
    }
  }

  /**
   * Records the own versions of another node's learners and joins the rows that this completes.
   * Ignores evicted rows, and rows more than half the ring ahead of this node, so that a skewed
   * clock cannot evict this node's rows.
   */
  public void recordOwn(OwnVersions received) {
    for (int i = 0; i < received.rows().length; i++) {
      // Lock per row, so that recording lanes do not wait for the whole message.
      recordOwn(received, i);
    }
  }

  private synchronized void recordOwn(OwnVersions received, int which) {
    long index = received.rows()[which];
    long most = Math.max(nextIndex, nextToJoin) + ring.depth() / 2;
    GridRow row = index < 0 || index > most ? null : open(index);
    if (row == null || !row.isOpen()) {
      return;
    }
    for (int i = 0; i < received.learners().length; i++) {
      int column = origins.columnOf(received.learners()[i]);
      if (column >= 0) {
        row.putNewest(column, received.version(which, i));
      }
    }
    joinIfComplete(row);
  }

  /**
   * Returns the own versions recorded since the last call, to be sent to the other nodes: the rows
   * that all local tracked learners have recorded, earliest first, up to {@value
   * #MAX_VERSIONS_SENT} versions. Returns {@link OwnVersions#NONE} if there are none. Call
   * repeatedly until the result is empty.
   */
  public synchronized OwnVersions takeOwn() {
    int[] learners = members.sources().stream().toArray();
    sentUntil = Math.max(sentUntil, nextIndex - ring.depth());
    if (learners.length == 0) {
      return OwnVersions.NONE;
    }
    int most = Math.max(1, MAX_VERSIONS_SENT / learners.length);
    List<GridRow> rows = new ArrayList<>();
    for (long index = sentUntil; index < nextIndex && rows.size() < most; index++) {
      GridRow row = ring.find(index);
      if (row != null && row.hasSources(members.sources())) {
        rows.add(row);
        // Learners record in ascending order, so earlier incomplete rows will never complete.
        sentUntil = index + 1;
      }
    }
    long[] versions = new long[rows.size() * learners.length];
    int next = 0;
    for (GridRow row : rows) {
      for (int learner : learners) {
        versions[next++] = row.newest(origins.columnOf(learner));
      }
    }
    return rows.isEmpty()
        ? OwnVersions.NONE
        : new OwnVersions(rows.stream().mapToLong(GridRow::index).toArray(), learners, versions);
  }

  /** Calls {@link #expect(BitSet, BitSet)} with all live learners on this node. */
  public void expect(BitSet live) {
    expect(live, live);
  }

  /**
   * Sets the learners that a row needs to be complete, including for rows that are already open.
   *
   * @param live all live learners, on any node
   * @param hosted the learners on this node; those that are not live are ignored
   */
  public synchronized void expect(BitSet live, BitSet hosted) {
    members = RowMembers.of(origins, live, hosted);
    ring.keepOnly(members.holders());
    ring.fit(members.holders().cardinality()).forEach(this::drop);
    // Go by row index, not ring position, so that rows are joined in time order.
    for (long index = Math.max(0, nextIndex - ring.depth()); index < nextIndex; index++) {
      GridRow row = ring.find(index);
      if (row != null) {
        joinIfComplete(row);
      }
    }
  }

  /**
   * Starts a new measurement window at row {@code gridIndex}, the end of the burn-in. Earlier rows
   * appear in the summary only as its latest row.
   */
  public void measureFrom(long gridIndex) {
    // Allocate outside the lock: it takes up to 25 MB, and the lanes should not wait for that.
    StalenessAccumulator fresh = new StalenessAccumulator(origins, history, intervalNs, gridIndex);
    synchronized (this) {
      measuredFrom = gridIndex;
      dropped = 0;
      accumulator = fresh;
    }
  }

  /** Returns the measurements so far for the pairs whose holders are on this node. */
  public synchronized StalenessPart part() {
    return accumulator.part(dropped, sum());
  }

  /** Returns the running total over all rows joined since the start. */
  public synchronized StalenessSum sum() {
    return new StalenessSum(sumRows, sumUpdates, sumVersions);
  }

  /**
   * Returns each link's traffic from {@code log}, with its target's staleness about its source, for
   * a grid that hosts all learners.
   */
  public LinkTable links(LinkLog log) {
    LinkGathering gathering = new LinkGathering(origins);
    while (!gathering.isComplete()) {
      gathering.add(linkPart(log, gathering.next()));
    }
    return gathering.table();
  }

  /** Returns this node's share of one page of links, as requested by a {@link LinkGathering}. */
  public synchronized LinkPart linkPart(LinkLog log, long from) {
    return log.part(from, accumulator.pairs());
  }

  /** Returns the row with this index, starting it if it is new; null if it has been evicted. */
  private GridRow open(long gridIndex) {
    GridRow row = ring.place(gridIndex);
    if (row.index() < gridIndex) {
      drop(row);
      row.begin(gridIndex, updateLength);
    }
    return row.index() == gridIndex ? row : null;
  }

  private void joinIfComplete(GridRow row) {
    if (!row.isOpen() || !row.hasHolders(members.holders()) || !row.hasOrigins(members.columns())) {
      return;
    }
    if (row.index() < nextToJoin) {
      // Joining out of order would put the origins' updates at the wrong times in the history.
      drop(row);
      return;
    }
    row.close();
    nextToJoin = row.index() + 1;
    accumulator.join(row, members);
    if (accumulator.hasPairs()) {
      sumRows += accumulator.latestShare();
      sumUpdates += accumulator.latestUpdates();
      sumVersions += accumulator.latestVersions();
    }
    if (row.index() >= measuredFrom) {
      accumulator.count(row);
    }
  }

  private void drop(GridRow row) {
    if (row.isOpen() && row.index() >= measuredFrom) {
      dropped += members.share();
    }
    row.close();
  }
}

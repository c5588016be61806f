package dev.starling.learning.message;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.ReceivedVersions;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;

/**
 * The metadata of an incoming model: its header fields and its version vector, whose frames arrive
 * in order. Instances are reused; used by one thread.
 */
public final class SourceMetadata implements ReceivedVersions {
  private int source;
  private long[] versions;

  /** The source's own vector, borrowed in place of {@link #versions}; null if those were copied. */
  private VersionVector lent;

  private long sourceVersion;
  private long staleness;
  private boolean wasHeardBefore;
  private boolean isWithoutGap;
  private boolean isDelayed;
  private double integral;
  private int next;

  /** Starts from a message's first frame; {@code known} is the receiver's version vector. */
  public void begin(FrameView frame, VersionVector known) {
    if (versions == null || versions.length != known.count()) {
      versions = new long[known.count()];
    }
    source = frame.source();
    sourceVersion = frame.sourceVersion();
    integral = frame.capacityIntegral();
    long knownVersion = known.of(source);
    wasHeardBefore = knownVersion != Version.NONE;
    isWithoutGap = !known.isCatchingUp();
    isDelayed = frame.isDelayed();
    // A delayed push may have been overtaken. Counting that as 0 would bias the mean.
    long overtaken = isDelayed ? Version.behind(sourceVersion, knownVersion) : 0;
    staleness = Version.behind(knownVersion, sourceVersion) - overtaken;
    next = 0;
  }

  /** Whether {@code frame} is the next version frame expected. */
  public boolean expects(FrameView frame) {
    return frame.offset() == next && !isComplete();
  }

  /** Copies or borrows the versions of {@code frame}. */
  public void take(FrameView frame) {
    lent = frame.lentVersions();
    if (lent == null) {
      frame.copyVersions(versions, next);
    }
    next += frame.length();
  }

  /**
   * Clears all versions except the source's own, in {@code column}; clears all if it is negative.
   */
  public void keepOnly(int column) {
    lent = null;
    for (int i = 0; i < versions.length; i++) {
      versions[i] = i == column ? sourceVersion : Version.NONE;
    }
  }

  public boolean isComplete() {
    return versions != null && next == versions.length;
  }

  public int source() {
    return source;
  }

  /**
   * Returns the versions by column, all valid once {@link #isComplete()}. Permanently unpacks a
   * borrowed vector.
   */
  public long[] versions() {
    return lent == null ? versions : lent.lendColumns();
  }

  @Override
  public long gainFor(VersionVector own) {
    return lent == null ? own.lacks(versions) : own.lacks(lent);
  }

  @Override
  public long lossFor(VersionVector own) {
    return lent == null ? own.exceeds(versions) : lent.lacks(own);
  }

  /**
   * Returns by how many updates {@code own} is ahead of these versions, averaged over the origins;
   * negative if it is behind. Requires {@link #isComplete()}.
   */
  public double lagBehind(VersionVector own) {
    return (double) (lossFor(own) - gainFor(own)) / own.count();
  }

  /** Merges these versions into {@code known}. Requires {@link #isComplete()}. */
  public void raise(VersionVector known) {
    if (lent == null) {
      known.raise(versions);
    } else {
      known.raise(lent);
    }
  }

  /** Returns the source's own version when it began to send. */
  public long sourceVersion() {
    return sourceVersion;
  }

  /**
   * Returns how many of the source's updates the receiver lacked when the first frame arrived;
   * negative if it knew more of them than the push.
   */
  public long staleness() {
    return staleness;
  }

  /** Whether the receiver had heard of the source before. */
  public boolean wasHeardBefore() {
    return wasHeardBefore;
  }

  /** Whether the receiver was running while the source made the updates that are new to it. */
  public boolean isWithoutGap() {
    return isWithoutGap;
  }

  /** See {@link FrameView#isDelayed()}. */
  public boolean isDelayed() {
    return isDelayed;
  }

  /** Returns the integral term of the source's rate controller. */
  public double integral() {
    return integral;
  }

  /** Saves all fields. Requires {@link #isComplete()}. */
  public void save(StateWriter out) {
    out.putInt(source);
    out.putLong(sourceVersion);
    out.putLong(staleness);
    out.putInt((wasHeardBefore ? 1 : 0) + (isWithoutGap ? 2 : 0) + (isDelayed ? 4 : 0));
    out.putDouble(integral);
    out.putInt(versions.length);
    for (long version : versions()) {
      out.putLong(version);
    }
  }

  public void restore(StateReader in) {
    source = in.getInt();
    sourceVersion = in.getLong();
    staleness = in.getLong();
    int flags = in.getInt();
    wasHeardBefore = (flags & 1) != 0;
    isWithoutGap = (flags & 2) != 0;
    isDelayed = (flags & 4) != 0;
    integral = in.getDouble();
    versions = new long[in.getInt()];
    lent = null;
    next = versions.length;
    for (int column = 0; column < next; column++) {
      versions[column] = in.getLong();
    }
  }
}

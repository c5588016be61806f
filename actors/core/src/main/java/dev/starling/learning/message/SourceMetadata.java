package dev.starling.learning.message;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.ReceivedVersions;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;

/**
 * What a model on its way in says of its source: the versions, which come in frames and in order,
 * and the header. Reused; used by one thread.
 */
public final class SourceMetadata implements ReceivedVersions {
  private int source;
  private long[] versions;

  /** In place of {@link #versions}; null where those were copied. */
  private VersionVector lent;

  private long sourceVersion;
  private long staleness;
  private boolean wasHeardBefore;
  private boolean isWithoutGap;
  private double trim;
  private int next;

  /** Begins with a first frame, which arrives at a learner that knows {@code known}. */
  public void begin(FrameView frame, VersionVector known) {
    if (versions == null || versions.length != known.count()) {
      versions = new long[known.count()];
    }
    source = frame.source();
    sourceVersion = frame.sourceVersion();
    trim = frame.capacityIntegral();
    long knownVersion = known.of(source);
    wasHeardBefore = knownVersion != Version.NONE;
    isWithoutGap = !known.isCatchingUp();
    staleness = Version.behind(knownVersion, sourceVersion);
    next = 0;
  }

  /** Whether a frame of versions is the one that follows. */
  public boolean expects(FrameView frame) {
    return frame.offset() == next && !isComplete();
  }

  /** Takes over the versions of {@code frame}. */
  public void take(FrameView frame) {
    lent = frame.lentVersions();
    if (lent == null) {
      frame.copyVersions(versions, next);
    }
    next += frame.length();
  }

  /** Forgets all versions but the source's own, in {@code column} or in none if below 0. */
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

  /** Versions by column; whole once {@link #isComplete()}. Lent ones are unpacked for good. */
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

  /** Raises {@code known} to its versions, once {@link #isComplete()}. */
  public void raise(VersionVector known) {
    if (lent == null) {
      known.raise(versions);
    } else {
      known.raise(lent);
    }
  }

  /** The source's own version as it began to send. */
  public long sourceVersion() {
    return sourceVersion;
  }

  /** Updates of the source that the receiver lacked as the first frame came in. */
  public long staleness() {
    return staleness;
  }

  /** Whether the receiver had heard of the source before. */
  public boolean wasHeardBefore() {
    return wasHeardBefore;
  }

  /** Whether the receiver was there while the source made what is new to it. */
  public boolean isWithoutGap() {
    return isWithoutGap;
  }

  /** The source's capacity trim. */
  public double trim() {
    return trim;
  }

  /** Writes all of it, once {@link #isComplete()}. */
  public void save(StateWriter out) {
    out.putInt(source);
    out.putLong(sourceVersion);
    out.putLong(staleness);
    out.putInt((wasHeardBefore ? 1 : 0) + (isWithoutGap ? 2 : 0));
    out.putDouble(trim);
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
    trim = in.getDouble();
    versions = new long[in.getInt()];
    lent = null;
    next = versions.length;
    for (int column = 0; column < next; column++) {
      versions[column] = in.getLong();
    }
  }
}

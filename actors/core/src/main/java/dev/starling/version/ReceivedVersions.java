package dev.starling.version;

/** What a received model contains, beside what its receiver's does; summed over the columns. */
public interface ReceivedVersions {

  /** Updates that it has and {@code own} lacks. */
  long gainFor(VersionVector own);

  /** Updates that {@code own} has and it lacks. */
  long lossFor(VersionVector own);
}

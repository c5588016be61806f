package dev.starling.version;

/** Compares a received model's versions with the receiver's, summed over all columns. */
public interface ReceivedVersions {

  /** Counts the updates that the received model has and {@code own} lacks. */
  long gainFor(VersionVector own);

  /** Counts the updates that {@code own} has and the received model lacks. */
  long lossFor(VersionVector own);
}

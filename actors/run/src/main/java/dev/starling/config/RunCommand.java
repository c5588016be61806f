package dev.starling.config;

/** The ways to start a run, which differ in the keys that they read. */
public enum RunCommand {
  /** {@code starling train} without a cluster. */
  TRAIN,
  LOCAL,
  /** {@code starling train --cluster}. */
  CLUSTER,
  /** {@code starling train --sites}. */
  SITES,
  /** {@code starling train --resume}, whose settings were checked when the run began. */
  RESUME,
  SIMULATE,
  /** One run of {@code starling experiment}. */
  EXPERIMENT,
  /** Such a run in real time. */
  REAL_EXPERIMENT;

  boolean isSimulated() {
    return this == SIMULATE || this == EXPERIMENT;
  }
}

package dev.starling.learning.settings;

import dev.starling.check.Check;

/**
 * Selects the origins whose versions are tracked. See {@link dev.starling.version.Origins}.
 *
 * @param fullUpTo largest number of learners for which all are tracked
 * @param tracked m, the number of origins tracked in larger runs
 */
public record VersionSettings(int fullUpTo, int tracked) {
  public static final int DEFAULT_FULL_UP_TO = 512;
  public static final int DEFAULT_TRACKED = 64;

  public VersionSettings {
    Check.atLeast("versions in full up to", fullUpTo, 1);
    Check.atLeast("tracked origins", tracked, 1);
  }
}

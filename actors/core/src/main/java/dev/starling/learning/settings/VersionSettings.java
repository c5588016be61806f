package dev.starling.learning.settings;

/**
 * The tracked origins: see {@link dev.starling.version.Origins}.
 *
 * @param fullUpTo up to so many learners all are tracked
 * @param tracked m: how many are tracked when there are more
 */
public record VersionSettings(int fullUpTo, int tracked) {
  public static final int DEFAULT_FULL_UP_TO = 1024;
  public static final int DEFAULT_TRACKED = 64;

  public VersionSettings {
    LearnerSettings.requireAtLeast("versions in full up to", fullUpTo, 1);
    LearnerSettings.requireAtLeast("tracked origins", tracked, 1);
  }
}

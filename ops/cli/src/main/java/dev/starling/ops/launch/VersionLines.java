package dev.starling.ops.launch;

import dev.starling.ops.process.Versions;
import picocli.CommandLine.IVersionProvider;

/** Provides the output of {@code --version}. */
public final class VersionLines implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return Versions.lines().toArray(String[]::new);
  }
}

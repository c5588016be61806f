package dev.starling.params;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.bytedeco.javacpp.Loader;

/** Locates the native libraries of OpenBLAS and ND4J. Usable after they have failed to load. */
public final class NativeLibraries {
  private NativeLibraries() {}

  /** Returns the directory that JavaCPP unpacks the libraries to; empty if it can create none. */
  public static Optional<Path> cacheDirectory() {
    try {
      return Optional.of(Loader.getCacheDir().toPath());
    } catch (IOException | LinkageError unavailable) {
      return Optional.empty();
    }
  }
}

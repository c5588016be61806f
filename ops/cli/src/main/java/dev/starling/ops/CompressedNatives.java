package dev.starling.ops;

import dev.starling.params.CompressedLibrary;
import dev.starling.params.Nd4jCpuBackend;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Build step: writes the archive's compressed copies of ND4J's jars for Linux and Windows on
 * x86-64.
 */
public final class CompressedNatives {
  private CompressedNatives() {}

  /**
   * Writes each copy that an earlier build has not written, and the decompressor's jar beside them.
   * Writes nothing for another platform.
   *
   * @param args the directory of the jars, and that of the copies
   */
  public static void main(String[] args) throws IOException {
    Path jars = Path.of(args[0]);
    Path copies = Files.createDirectories(Path.of(args[1]));
    boolean isNeeded = false;
    try (DirectoryStream<Path> natives =
        Files.newDirectoryStream(jars, "nd4j-native-[0-9]*-{linux,windows}-x86_64*.jar")) {
      for (Path jar : natives) {
        isNeeded = true;
        Path copy = copies.resolve(jar.getFileName().toString().replace(".jar", "-zstd.jar"));
        if (!Files.exists(copy)) {
          String platform = jar.getFileName().toString().contains("windows") ? "windows" : "linux";
          Path partial = copies.resolve("partial");
          CompressedLibrary.compress(jar, Nd4jCpuBackend.library(platform), partial);
          Files.move(partial, copy, StandardCopyOption.ATOMIC_MOVE);
        }
      }
    }
    if (isNeeded) {
      try (DirectoryStream<Path> decompressors = Files.newDirectoryStream(jars, "zstd-jni-*.jar")) {
        for (Path jar : decompressors) {
          Files.copy(jar, copies.resolve(jar.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }
}

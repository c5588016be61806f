package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompressedLibraryTest {
  private static final int BLOCK_BYTES = 100_000;

  private final byte[] library = new byte[4 * BLOCK_BYTES];
  @TempDir private Path folder;
  private Path jar;
  private Path copy;

  /** The library repeats one random block, at a distance beyond the window of deflate. */
  @BeforeEach
  void compress() throws IOException {
    new Random(1).nextBytes(library);
    for (int index = BLOCK_BYTES; index < library.length; index++) {
      library[index] = library[index - BLOCK_BYTES];
    }
    jar = folder.resolve("plain.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("a/libx.so"));
      out.write(library);
      out.putNextEntry(new ZipEntry("a/libjnix.so"));
      out.write("other".getBytes(StandardCharsets.UTF_8));
    }
    copy = folder.resolve("a copy.jar");
    CompressedLibrary.compress(jar, "libx.so", copy);
  }

  @Test
  void shouldShrinkTheJarAndKeepItsOtherEntries() throws IOException {
    assertThat(Files.size(copy)).isLessThan(Files.size(jar) / 3);
    try (ZipFile zip = new ZipFile(copy.toFile())) {
      assertThat(zip.stream().map(ZipEntry::getName))
          .containsExactly("a/libx.so.zst", "a/libjnix.so");
      assertThat(zip.getInputStream(zip.getEntry("a/libjnix.so"))).hasContent("other");
    }
  }

  @Test
  void shouldWriteTheSameBytesEachTime() throws IOException {
    Path again = folder.resolve("again.jar");
    CompressedLibrary.compress(jar, "libx.so", again);
    assertThat(again).hasSameBinaryContentAs(copy);
  }

  @Test
  void shouldRestoreTheLibraryOnceAndAgainIfItWasTruncated() throws IOException {
    Path file = decompress();
    assertThat(file).hasFileName("libx.so").hasBinaryContent(library);

    FileTime mark = FileTime.fromMillis(1_000_000);
    Files.setLastModifiedTime(file, mark);
    assertThat(Files.getLastModifiedTime(decompress())).isEqualTo(mark);

    Files.write(file, new byte[10]);
    assertThat(decompress()).hasBinaryContent(library);
  }

  @Test
  void shouldLeaveNoLibraryOfADamagedJar() throws IOException {
    byte[] bytes = Files.readAllBytes(copy);
    bytes[BLOCK_BYTES / 2] ^= 1;
    Files.write(copy, bytes);

    assertThatIOException().isThrownBy(this::decompress);
    try (Stream<Path> files = Files.walk(folder.resolve("cache"))) {
      assertThat(files.filter(Files::isRegularFile).map(file -> file.getFileName().toString()))
          .containsExactly(".lock");
    }
  }

  private Path decompress() throws IOException {
    URL entry = URI.create("jar:" + copy.toUri() + "!/a/libx.so.zst").toURL();
    return CompressedLibrary.decompress(entry, folder.resolve("cache"));
  }
}

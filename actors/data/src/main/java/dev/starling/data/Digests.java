package dev.starling.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.CheckedInputStream;
import java.util.zip.Checksum;

/** Computes the SHA-256 and the checksums of files. Stateless. */
public final class Digests {
  private Digests() {}

  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException absent) {
      throw new IllegalStateException("every JDK has SHA-256", absent);
    }
  }

  /** Adds the bytes of a file to {@code digest}, and returns their number. */
  public static long update(MessageDigest digest, Path file) throws IOException {
    try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
      return in.transferTo(OutputStream.nullOutputStream());
    }
  }

  /** Adds the bytes of a file to {@code checksum}, and returns their number. */
  public static long update(Checksum checksum, Path file) throws IOException {
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
      return in.transferTo(OutputStream.nullOutputStream());
    }
  }

  /** Returns the SHA-256 of some bytes in hexadecimal. */
  public static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(sha256().digest(bytes));
  }

  /** Returns the SHA-256 of a text in UTF-8, in hexadecimal. */
  public static String sha256(String text) {
    return sha256(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the SHA-256 of a file in hexadecimal, as {@code sha256sum} prints it. */
  public static String sha256(Path file) {
    MessageDigest digest = sha256();
    try {
      update(digest, file);
    } catch (IOException error) {
      throw new UncheckedIOException("cannot read " + file + ": " + error, error);
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}

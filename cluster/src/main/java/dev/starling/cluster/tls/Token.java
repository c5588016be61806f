package dev.starling.cluster.tls;

import dev.starling.cluster.NodeException;
import dev.starling.platform.Platform;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Map;
import javax.security.auth.x500.X500Principal;

/**
 * The shared secret of a cluster or group without certificates: 128 random bits, written as 32
 * hexadecimal digits. {@link TokenIdentity} turns it into TLS keys. Only {@link #reveal} returns
 * the secret; no message and no configuration contains it. Thread-safe.
 */
public final class Token implements TlsCredential {
  public static final String VARIABLE = "STARLING_TOKEN";
  public static final String FILE_VARIABLE = "STARLING_TOKEN_FILE";

  private static final int BYTES = 16;
  private static final int MAX_FILE_BYTES = 1024;

  private final byte[] secret;
  private final String source;
  private final X500Principal subject;
  private TokenIdentity identity;

  private Token(byte[] secret, String source, X500Principal subject) {
    this.subject = subject;
    this.secret = secret;
    this.source = source;
  }

  /** Returns a new token, which is stored nowhere. */
  public static Token random() {
    byte[] secret = new byte[BYTES];
    new SecureRandom().nextBytes(secret);
    return new Token(secret, "this process's memory", TokenIdentity.SUBJECT);
  }

  /**
   * Parses a token. White space around it is ignored.
   *
   * @param source the variable, file or argument that gave the text, for messages
   * @throws NodeException if the text is no token; the message does not quote it
   */
  public static Token parse(String text, String source) {
    String digits = text.strip();
    if (digits.length() != 2 * BYTES || !digits.chars().allMatch(HexFormat::isHexDigit)) {
      throw new NodeException(
          source + " must hold a token of 32 hexadecimal digits, as 'starling token' prints it");
    }
    return new Token(HexFormat.of().parseHex(digits), source, TokenIdentity.SUBJECT);
  }

  /** Returns {@link #of} this process's environment. */
  public static Token ofUser() {
    return of(System.getenv());
  }

  /**
   * Returns the token in {@value #VARIABLE}, or else in the file that {@value #FILE_VARIABLE}
   * names, or else in {@link #ownFile}, which is created if it is absent. An empty variable is an
   * error, because it is what a failed {@code $(...)} leaves.
   *
   * @throws NodeException with one line that names the variable or file, and the remedy
   */
  public static Token of(Map<String, String> environment) {
    if (environment.containsKey(VARIABLE)) {
      return parse(environment.get(VARIABLE), VARIABLE);
    }
    if (environment.containsKey(FILE_VARIABLE)) {
      return read(Path.of(environment.get(FILE_VARIABLE)));
    }
    Path file = ownFile(environment);
    if (!Files.exists(file)) {
      create(file, false);
    }
    return read(file);
  }

  /** Returns {@code starling/token} in {@code XDG_CONFIG_HOME}, or else in {@code ~/.config}. */
  public static Path ownFile(Map<String, String> environment) {
    Path file = Platform.userDirectory(environment, "XDG_CONFIG_HOME", ".config").resolve("token");
    // In the working directory, other users might read a token, or put one of their own.
    if (!file.isAbsolute()) {
      throw new NodeException(
          "this user has no home directory for a token: set XDG_CONFIG_HOME or " + VARIABLE);
    }
    return file;
  }

  /**
   * Reads a token from a file.
   *
   * @throws NodeException if the file is unreadable or holds no token
   */
  public static Token read(Path file) {
    try (InputStream bytes = Files.newInputStream(file)) {
      return parse(
          new String(bytes.readNBytes(MAX_FILE_BYTES), StandardCharsets.US_ASCII), file.toString());
    } catch (IOException unreadable) {
      throw new NodeException("cannot read the token in '" + file + "': " + unreadable, unreadable);
    }
  }

  /**
   * Writes a new token into a file that only its owner can read. The file appears complete or not
   * at all, and processes that create it at the same time end up with one token.
   *
   * @param replaces whether an existing token is replaced, or else kept
   */
  public static void create(Path file, boolean replaces) {
    try {
      Path partial = Files.createTempFile(Files.createDirectories(file.getParent()), "token", "");
      try {
        byte[] line = (random().reveal() + "\n").getBytes(StandardCharsets.US_ASCII);
        Platform.writeDurably(partial, ByteBuffer.wrap(line));
        if (replaces) {
          Platform.current().replace(partial, file);
        } else {
          Files.createLink(file, partial);
        }
      } catch (FileAlreadyExistsException anotherWasFirst) {
        // Unlike a rename, a link never replaces the token that another process has just read.
      } finally {
        Files.deleteIfExists(partial);
      }
    } catch (IOException unwritable) {
      throw new NodeException(
          "cannot create the token %s (%s): set XDG_CONFIG_HOME to a writable directory, or set %s"
              .formatted(file, unwritable, VARIABLE),
          unwritable);
    }
  }

  /** Returns whether a peer's certificate claims to come from a token, of whichever cluster. */
  public static boolean isIssuerOf(X509Certificate certificate) {
    return certificate.getIssuerX500Principal().equals(TokenIdentity.SUBJECT);
  }

  /**
   * Returns this token with a hash of a group's name in its certificate. The hash grants nothing:
   * it tells a member with a wrong token from the member of another user's group.
   */
  public Token forGroup(String group) {
    return new Token(secret, source, new X500Principal("CN=group %x".formatted(group.hashCode())));
  }

  /** Returns the secret, for a terminal or the environment of a child process. */
  public String reveal() {
    return HexFormat.of().formatHex(secret);
  }

  /** Returns the variable or the file that gave this token. */
  public String source() {
    return source;
  }

  /** Creates the keys on first use, so that a process that has no peers does not pay for them. */
  @Override
  public synchronized TlsEndpoint endpoint() {
    if (identity == null) {
      identity = new TokenIdentity(secret, source, subject);
    }
    return identity;
  }

  @Override
  public String toString() {
    return "the token in " + source;
  }
}

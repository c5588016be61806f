package dev.starling.data.text;

import dev.starling.data.DataException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Text that people made, in whatever encoding they saved it, gzipped or not; it can be read again
 * and again. A mark at its beginning is passed over. Immutable.
 */
public final class TextFile {
  private static final int MARK = '\uFEFF';
  private static final int BUFFER_CHARS = 1 << 16;

  private final String name;
  private final Opener opener;
  private final Charset charset;
  private final boolean certain;

  private TextFile(String name, Opener opener, Charset charset, boolean certain) {
    this.name = name;
    this.opener = opener;
    this.charset = charset;
    this.certain = certain;
  }

  /** Opens the bytes anew, unzipped. */
  public interface Opener {
    InputStream open() throws IOException;
  }

  /**
   * Text whose encoding is to be found out.
   *
   * @throws DataException when the file is not there or cannot be read
   */
  public static TextFile of(Path file) {
    return of(file, "");
  }

  /**
   * @param encoding such as {@code windows-1251}; "" when that is to be found out
   * @throws DataException when there is no such file or encoding
   */
  public static TextFile of(Path file, String encoding) {
    return of(file.toString(), () -> DataFile.open(file), encoding);
  }

  public static TextFile of(String name, Opener opener, String encoding) {
    if (!encoding.isEmpty()) {
      return new TextFile(name, opener, charset(name, encoding), true);
    }
    try (InputStream in = opener.open()) {
      Encodings.Found found = Encodings.of(in);
      return new TextFile(name, opener, found.charset(), found.isCertain());
    } catch (IOException e) {
      throw DataFile.unreadable(name, e);
    }
  }

  /** The same text, or more of it, from other bytes. */
  public TextFile from(Opener bytes) {
    return new TextFile(name, bytes, charset, certain);
  }

  private static Charset charset(String name, String encoding) {
    try {
      return Charset.forName(encoding);
    } catch (IllegalArgumentException e) {
      throw new DataException(
          name
              + ": there is no encoding '"
              + encoding
              + "'; name one such as UTF-8, UTF-16, windows-1252 or windows-1251",
          e);
    }
  }

  /** As the user named it. */
  public String name() {
    return name;
  }

  /** What was guessed of its letters, with the option that decides it; empty when it is certain. */
  public Optional<String> doubt() {
    return certain
        ? Optional.empty()
        : Optional.of(
            "not UTF-8: read as "
                + charset.name()
                + " (--encoding decides, if letters look wrong)");
  }

  /** Its characters from the beginning; whoever opens it closes it. */
  public BufferedReader open() throws IOException {
    Reader plain =
        new InputStreamReader(
            opener.open(),
            charset
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT));
    BufferedReader reader = new BufferedReader(plain, BUFFER_CHARS);
    try {
      reader.mark(1);
      if (reader.read() != MARK) {
        reader.reset();
      }
      return reader;
    } catch (IOException e) {
      reader.close();
      throw e;
    }
  }

  /** Says in one line why it could not be read. */
  public DataException unreadable(IOException cause) {
    return cause instanceof CharacterCodingException
        ? new DataException(
            name + " is not " + charset.name() + " throughout: name its encoding with --encoding",
            cause)
        : DataFile.unreadable(name, cause);
  }
}

package dev.starling.data.text;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.LoadProgress;
import dev.starling.data.frozen.FormerCodePages;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A user-supplied text file in any encoding, optionally compressed, that can be read repeatedly. A
 * leading byte order mark is skipped. Immutable.
 *
 * @param name the name that the user gave
 * @param certain false if the charset is a guess
 * @param scannedLines the number of lines that detecting the encoding has read; possibly 0
 * @param mayHaveEscapedQuote false if detecting the encoding has shown that no quote follows a
 *     backslash
 */
public record TextFile(
    String name,
    Opener opener,
    Charset charset,
    boolean certain,
    long scannedLines,
    boolean mayHaveEscapedQuote) {
  private static final int MARK = '\uFEFF';
  private static final int BUFFER_CHARS = 1 << 16;

  /** Opens a new stream of the decompressed bytes. */
  public interface Opener {
    InputStream open() throws IOException;
  }

  /**
   * Creates a text file and detects its encoding.
   *
   * @throws DataException if the file does not exist or cannot be read
   */
  public static TextFile of(Path file) {
    return of(file, "");
  }

  /**
   * @param encoding a charset name such as {@code windows-1251}; "" to detect it
   * @throws DataException if there is no such file or encoding
   */
  public static TextFile of(Path file, String encoding) {
    return of(file.toString(), () -> DataFile.open(file), encoding);
  }

  public static TextFile of(String name, Opener opener, String encoding) {
    if (!encoding.isEmpty()) {
      return new TextFile(name, opener, charset(name, encoding), true, 0, true);
    }
    try {
      TextFile text = detect(name, opener);
      LoadProgress.report(0, 0);
      return text;
    } catch (IOException e) {
      throw DataFile.unreadable(name, e);
    }
  }

  private static TextFile detect(String name, Opener opener) throws IOException {
    try (LineLimit in = limited(name, opener)) {
      byte[] start = in.readNBytes(Encodings.START_BYTES);
      Optional<Charset> utf16 = Encodings.utf16(start);
      if (utf16.isPresent()) {
        return new TextFile(name, opener, utf16.get(), true, 0, true);
      }
      if (Encodings.isUtf8(new SequenceInputStream(new ByteArrayInputStream(start), in))) {
        return new TextFile(
            name, opener, StandardCharsets.UTF_8, true, in.lines(), in.hasEscapedQuote());
      }
    }
    try (LineLimit in = limited(name, opener)) {
      Charset codePage = Encodings.codePage(in);
      return new TextFile(name, opener, codePage, false, in.lines(), in.hasEscapedQuote());
    }
  }

  /** Returns an encoding that is right for the ASCII characters of a text with this start. */
  public static String encodingOfAscii(byte[] start) {
    return Encodings.utf16(start).orElse(StandardCharsets.ISO_8859_1).name();
  }

  /**
   * Returns a text with the same encoding that reads from {@code bytes}, such as the whole stream
   * after detection on its head.
   */
  public TextFile from(String newName, Opener bytes) {
    return new TextFile(newName, bytes, charset, certain, 0, true);
  }

  /** Returns this text in the code page in which it has a stored schema's spellings. */
  public TextFile decodedFor(DataSchema schema) {
    return decodedFor(
        Stream.of(
                Stream.of(schema.target().name()),
                schema.target().classes().stream(),
                schema.columns().stream().map(FeatureColumn::name),
                schema.categoricalColumns().stream().flatMap(each -> each.categories().stream()))
            .flatMap(Function.identity()));
  }

  /** Returns this text in the code page in which it has most of these names and categories. */
  public TextFile decodedFor(Stream<String> spellings) {
    if (certain) {
      return this;
    }
    try (InputStream in = opener.open()) {
      Charset matching = FormerCodePages.matching(spellings, in, charset);
      return new TextFile(name, opener, matching, false, scannedLines, mayHaveEscapedQuote);
    } catch (IOException e) {
      throw DataFile.unreadable(name, e);
    }
  }

  private static LineLimit limited(String name, Opener opener) throws IOException {
    return new LineLimit(name, opener.open(), Runtime.getRuntime().maxMemory());
  }

  private static Charset charset(String name, String encoding) {
    try {
      return Charset.forName(encoding);
    } catch (IllegalArgumentException e) {
      throw new DataException(
          "%s: unknown encoding '%s'; specify one such as UTF-8, UTF-16, windows-1252 or windows-1251"
              .formatted(name, encoding),
          e);
    }
  }

  /**
   * Returns a note on the guessed encoding and the option that overrides it; empty if the encoding
   * is certain.
   */
  public Optional<String> warning() {
    return certain
        ? Optional.empty()
        : Optional.of(
            "not UTF-8: read as "
                + charset.name()
                + " (override with --encoding if characters look wrong)");
  }

  /**
   * Opens a reader at the start of the text. The caller closes it. Reading throws a {@link
   * DataException} at a line that is too long for the heap.
   */
  public BufferedReader open() throws IOException {
    Reader plain =
        new InputStreamReader(
            // Detecting the encoding has checked the length of the lines that it counted.
            scannedLines > 1 && charset.equals(StandardCharsets.UTF_8)
                ? opener.open()
                : limited(name, opener),
            // Unlike a charset, a decoder reports invalid bytes.
            charset.newDecoder());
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

  /** Returns an exception that explains in one line why the file could not be read. */
  public DataException unreadable(IOException cause) {
    return cause instanceof CharacterCodingException
        ? new DataException(
            "%s is not %s throughout: specify its encoding with --encoding"
                .formatted(name, charset.name()),
            cause)
        : DataFile.unreadable(name, cause);
  }
}

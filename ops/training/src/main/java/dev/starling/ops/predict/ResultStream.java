package dev.starling.ops.predict;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.function.BooleanSupplier;

/**
 * Output stream that throws when a write fails. A {@link PrintStream} swallows such errors, so an
 * unbounded input would be processed for ever. Not thread-safe.
 */
public final class ResultStream extends OutputStream {
  private final PrintStream out;
  private final BooleanSupplier hasReader;

  /** A broken pipe: the reader has exited, as {@code head} does. This is not an error. */
  public static final class ReaderLeftException extends IOException {
    private static final long serialVersionUID = 1L;

    ReaderLeftException() {
      super("standard output was closed");
    }
  }

  /**
   * @param hasReader whether {@code out} is a pipe or socket to another process, rather than a file
   */
  public ResultStream(PrintStream out, BooleanSupplier hasReader) {
    this.out = out;
    this.hasReader = hasReader;
  }

  @Override
  public void write(int each) throws IOException {
    write(new byte[] {(byte) each}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int count) throws IOException {
    out.write(bytes, from, count);
    if (out.checkError()) {
      if (hasReader.getAsBoolean()) {
        throw new ReaderLeftException();
      }
      throw new IOException("cannot write to standard output");
    }
  }
}

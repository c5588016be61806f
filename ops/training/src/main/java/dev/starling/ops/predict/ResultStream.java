package dev.starling.ops.predict;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.function.BooleanSupplier;

/**
 * A stream of results that says when nobody takes them any more, as a {@link PrintStream} does not:
 * rows may come without end. Used by one thread.
 */
public final class ResultStream extends OutputStream {
  private final PrintStream out;
  private final BooleanSupplier hasReader;

  /** Who read the results wants no more of them, as {@code head} does: no fault. */
  public static final class ReaderLeftException extends IOException {
    private static final long serialVersionUID = 1L;

    ReaderLeftException() {
      super("nobody reads standard output any more");
    }
  }

  /**
   * @param hasReader whether {@code out} leads to another process, and not to a disk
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
      throw new IOException("standard output takes no more");
    }
  }
}

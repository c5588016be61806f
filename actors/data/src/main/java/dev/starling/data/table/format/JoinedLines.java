package dev.starling.data.table.format;

import dev.starling.data.text.DataFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/** Concatenates text files, of which one is open at a time, and ends each with a line break. */
final class JoinedLines extends InputStream {
  private final Iterator<Path> files;
  private InputStream current = InputStream.nullInputStream();
  private boolean isWithinLine;

  JoinedLines(List<Path> files) {
    this.files = files.iterator();
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = current.read(buffer, offset, length);
    while (count < 0 && files.hasNext()) {
      current.close();
      current =
          isWithinLine ? new ByteArrayInputStream(new byte[] {'\n'}) : DataFile.open(files.next());
      count = current.read(buffer, offset, length);
    }
    if (count > 0) {
      isWithinLine = buffer[offset + count - 1] != '\n';
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    current.close();
  }
}

package dev.starling.data.table;

import dev.starling.data.text.Pipes;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Stores parsed rows, so that later passes neither split text nor parse numbers. The first blocks
 * stay on the heap, and the rest go to a temporary file. Used by one thread.
 *
 * <pre>
 * row      line (8 bytes), number of cells (4), cells
 * decimal  10 × length + decimals (1), signed digits (4): −1.50 is 52 and −150
 * other    TEXT or WIDE_TEXT (1), length (4), value or NaN (8), characters (1 or 2 each)
 * </pre>
 */
final class RowBuffer implements AutoCloseable {
  private static final int BLOCK_BYTES = 1 << 17;
  private static final byte TEXT = -1;
  private static final byte WIDE_TEXT = -2;
  private static final int TEXT_HEADER_BYTES = 1 + Integer.BYTES + Double.BYTES;

  private final List<ByteBuffer> blocksOnHeap = new ArrayList<>();
  private final List<Integer> bytesOfBlocksInFile = new ArrayList<>();
  private long freeHeapBytes;
  private FileChannel file;

  /** The block being written; null once the buffer is closed. */
  private ByteBuffer block = allocate(BLOCK_BYTES);

  RowBuffer(long maxHeapBytes) {
    freeHeapBytes = maxHeapBytes;
  }

  private static ByteBuffer allocate(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Returns false after {@link #close}, or if the temporary file could not be written. */
  boolean isOpen() {
    return block != null;
  }

  /** Adds a row whose numbers are parsed, unless the buffer is closed. */
  void add(Row row) {
    int maxBytes =
        Long.BYTES + Integer.BYTES + TEXT_HEADER_BYTES * row.size() + 2 * row.end(row.size() - 1);
    if (isOpen() && block.remaining() < maxBytes) {
      startBlock(Math.max(BLOCK_BYTES, maxBytes));
    }
    if (isOpen()) {
      block.putLong(row.line()).putInt(row.size());
      for (int column = 0; column < row.size(); column++) {
        int decimals = row.decimals(column);
        if (decimals >= 0) {
          block.put((byte) (10 * (row.end(column) - row.start(column)) + decimals));
          block.putInt((int) Math.rint(row.number(column) * Row.POWERS_OF_TEN[decimals]));
        } else {
          putText(row.chars(column), row.start(column), row.end(column), row.number(column));
        }
      }
    }
  }

  private void startBlock(int bytes) {
    freeHeapBytes -= block.capacity();
    try {
      if (freeHeapBytes >= 0) {
        blocksOnHeap.add(block.flip());
      } else {
        file = file == null ? Pipes.temporaryFile() : file;
        bytesOfBlocksInFile.add(block.flip().limit());
        while (block.hasRemaining()) {
          file.write(block);
        }
      }
      block = allocate(bytes);
    } catch (IOException fullOrReadOnly) {
      close();
    }
  }

  private void putText(char[] text, int from, int to, double value) {
    boolean isWide = false;
    for (int i = from; i < to; i++) {
      isWide |= text[i] > 0xFF;
    }
    block.put(isWide ? WIDE_TEXT : TEXT).putInt(to - from).putDouble(value);
    for (int i = from; i < to; i++) {
      if (isWide) {
        block.putChar(text[i]);
      } else {
        block.put((byte) text[i]);
      }
    }
  }

  /** Passes the rows to {@code action} in their order. They do not record their quotes. */
  void forEach(Consumer<Row> action) throws IOException {
    StoredRow row = new StoredRow();
    blocksOnHeap.forEach(each -> row.forEachIn(each, each.limit(), action));
    long position = 0;
    for (int bytes : bytesOfBlocksInFile) {
      ByteBuffer read = allocate(bytes);
      while (read.hasRemaining()) {
        if (file.read(read, position + read.position()) < 0) {
          throw new EOFException();
        }
      }
      position += bytes;
      row.forEachIn(read, bytes, action);
    }
    row.forEachIn(block, block.position(), action);
  }

  @Override
  public void close() {
    block = null;
    blocksOnHeap.clear();
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /** A view of a row in a block, which decodes a cell only on request. */
  private static final class StoredRow extends Row {
    private ByteBuffer block;
    private int[] positions = new int[0];
    private int cells;
    private char[] text = new char[0];

    void forEachIn(ByteBuffer rows, int end, Consumer<Row> action) {
      block = rows;
      int at = 0;
      while (at < end) {
        handleBegin(block.getLong(at));
        cells = block.getInt(at + Long.BYTES);
        at += Long.BYTES + Integer.BYTES;
        positions = cells > positions.length ? Arrays.copyOf(positions, cells) : positions;
        for (int column = 0; column < cells; column++) {
          positions[column] = at;
          byte tag = block.get(at);
          at +=
              tag >= 0
                  ? 1 + Integer.BYTES
                  : TEXT_HEADER_BYTES + (tag == TEXT ? 1 : 2) * block.getInt(at + 1);
        }
        action.accept(this);
      }
    }

    @Override
    public int size() {
      return cells;
    }

    @Override
    public boolean isQuoted(int column) {
      return false;
    }

    @Override
    double number(int column) {
      if (!has(column)) {
        return Double.NaN;
      }
      int at = positions[column];
      byte tag = block.get(at);
      return tag >= 0
          ? block.getInt(at + 1) / POWERS_OF_TEN[tag % 10]
          : block.getDouble(at + 1 + Integer.BYTES);
    }

    @Override
    int start(int column) {
      return 0;
    }

    @Override
    int end(int column) {
      if (!has(column)) {
        return 0;
      }
      byte tag = block.get(positions[column]);
      return tag >= 0 ? tag / 10 : block.getInt(positions[column] + 1);
    }

    @Override
    char[] chars(int column) {
      int to = end(column);
      text = to > text.length ? new char[2 * to] : text;
      if (to == 0) {
        return text;
      }
      byte tag = block.get(positions[column]);
      if (tag < 0) {
        int first = positions[column] + TEXT_HEADER_BYTES;
        for (int i = 0; i < to; i++) {
          text[i] =
              tag == TEXT ? (char) (block.get(first + i) & 0xFF) : block.getChar(first + 2 * i);
        }
        return text;
      }
      int digits = Math.abs(block.getInt(positions[column] + 1));
      int point = tag % 10 == 0 ? to : to - 1 - tag % 10;
      for (int i = to - 1; i >= 0; i--) {
        text[i] = i == point ? '.' : (char) ('0' + digits % 10);
        digits /= i == point ? 1 : 10;
      }
      text[0] = number(column) < 0 ? '-' : text[0];
      return text;
    }
  }
}

package dev.starling.data.table.block;

import dev.starling.data.LoadProgress;
import dev.starling.data.text.Pipes;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * Keeps decoded blocks for later passes: the first as they are, and the rest in a temporary file.
 * There, a repeated value takes 2 bytes, and any other number 10. A text, or a CSV number of over
 * 15 characters, takes 16 bytes plus its length. Used by one thread.
 */
public final class BlockStore implements AutoCloseable {
  private final List<ColumnBlock> onHeap = new ArrayList<>();
  private final List<Integer> bytesInFile = new ArrayList<>();
  private long freeHeapBytes;
  private FileChannel file;
  private boolean isOpen = true;

  public BlockStore(long maxHeapBytes) {
    freeHeapBytes = maxHeapBytes;
  }

  /** Returns false after {@link #close}, or if the temporary file could not be written. */
  public boolean isOpen() {
    return isOpen;
  }

  /** Adds a block, unless the store is closed. */
  public void add(ColumnBlock block) {
    List<Column> columns =
        IntStream.range(0, block.width()).mapToObj(i -> block.column(i).withoutOriginal()).toList();
    ColumnBlock decoded = block.withColumns(columns::get);
    freeHeapBytes -=
        (long) Long.BYTES * block.rows() + columns.stream().mapToLong(Column::heapBytes).sum();
    if (isOpen && freeHeapBytes >= 0) {
      onHeap.add(decoded);
    } else if (isOpen) {
      try {
        byte[] bytes = decoded.toBytes();
        file = file == null ? Pipes.temporaryFile() : file;
        Channels.newOutputStream(file).write(bytes);
        bytesInFile.add(bytes.length);
      } catch (IOException fullOrReadOnly) {
        close();
      }
    }
  }

  /** Passes on the blocks in their order, after the last has been added. */
  public void forEach(Consumer<ColumnBlock> action) throws IOException {
    int blocks = onHeap.size() + bytesInFile.size();
    DataInputStream in =
        file == null ? null : new DataInputStream(Channels.newInputStream(file.position(0)));
    for (int i = 0; i < blocks; i++) {
      LoadProgress.report(i, blocks);
      if (i < onHeap.size()) {
        action.accept(onHeap.get(i));
      } else {
        byte[] bytes = new byte[bytesInFile.get(i - onHeap.size())];
        in.readFully(bytes);
        action.accept(ColumnBlock.fromBytes(bytes));
      }
    }
  }

  @Override
  public void close() {
    isOpen = false;
    onHeap.clear();
    CloseHelper.close(file);
  }
}

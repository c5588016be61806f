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
import org.agrona.CloseHelper;

/**
 * Keeps decoded blocks for later passes: the first on the heap, and the rest in a temporary file.
 * There, a repeated value takes 2 bytes, and any other number 10. A text, or a CSV number of over
 * 15 characters, takes 16 bytes plus its length. Used by one thread.
 */
public final class BlockStore implements AutoCloseable {
  private final List<byte[]> onHeap = new ArrayList<>();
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

  /** Adds the result of {@link ColumnBlock#toBytes}, unless the store is closed. */
  public void add(byte[] block) {
    freeHeapBytes -= block.length;
    if (isOpen && freeHeapBytes >= 0) {
      onHeap.add(block);
    } else if (isOpen) {
      try {
        file = file == null ? Pipes.temporaryFile() : file;
        Channels.newOutputStream(file).write(block);
        bytesInFile.add(block.length);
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
      byte[] block =
          i < onHeap.size() ? onHeap.get(i) : new byte[bytesInFile.get(i - onHeap.size())];
      if (i >= onHeap.size()) {
        in.readFully(block);
      }
      action.accept(ColumnBlock.fromBytes(block));
    }
  }

  @Override
  public void close() {
    isOpen = false;
    onHeap.clear();
    CloseHelper.close(file);
  }
}

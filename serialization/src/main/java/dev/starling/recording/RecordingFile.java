package dev.starling.recording;

import dev.starling.platform.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * An asynchronous file channel that never blocks a lane (worker thread) on the disk: the lane fills
 * chunks and a background thread writes them. If the chunk limit is reached or the disk fails, the
 * recording is truncated. Earlier bytes are kept; all later ones are dropped and counted, because a
 * recording with a hole could not be replayed. The run continues.
 *
 * <p>{@link #write} may be called by one thread at a time, and {@link #close} by any thread after
 * the last write.
 */
public final class RecordingFile implements WritableByteChannel {
  /** Bounds the backlog to 128 MiB. Chunks are allocated on demand. */
  private static final int MAX_CHUNKS = 128;

  private static final int CHUNK_BYTES = 1 << 20;
  private static final ByteBuffer END = ByteBuffer.allocate(0);

  private final WritableByteChannel disk;
  private final int maxChunks;
  private final int chunkBytes;
  private final BlockingQueue<ByteBuffer> full;
  private final BlockingQueue<ByteBuffer> empty;
  private final Thread writer;

  private ByteBuffer chunk;
  private int chunks;
  private long takenBytes;
  private long droppedBytes;
  private boolean open = true;

  /** The I/O failure, if any; set by the writer thread. */
  private volatile IOException fault;

  /** Takes ownership of {@code disk}, which {@link #close} closes. */
  public RecordingFile(WritableByteChannel disk, int maxChunks, int chunkBytes) {
    this.disk = disk;
    this.maxChunks = maxChunks;
    this.chunkBytes = chunkBytes;
    full = new ArrayBlockingQueue<>(maxChunks + 1);
    empty = new ArrayBlockingQueue<>(maxChunks);
    writer = Daemons.create("recording", this::writeChunks);
    writer.start();
  }

  /**
   * Creates a new file and any missing parent directories.
   *
   * @throws UncheckedIOException if the file cannot be created or already exists
   */
  public static RecordingFile create(Path file) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      return new RecordingFile(
          FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
          MAX_CHUNKS,
          CHUNK_BYTES);
    } catch (IOException cannotMake) {
      throw new UncheckedIOException("cannot make the recording " + file, cannotMake);
    }
  }

  /** Consumes all of {@code source}, buffering or dropping its bytes. Never blocks. */
  @Override
  public int write(ByteBuffer source) {
    int bytes = source.remaining();
    while (source.hasRemaining() && !hasBrokenOff() && hasChunk()) {
      int part = Math.min(source.remaining(), chunk.remaining());
      chunk.put(chunk.position(), source, source.position(), part);
      chunk.position(chunk.position() + part);
      source.position(source.position() + part);
      takenBytes += part;
      if (!chunk.hasRemaining()) {
        handOn();
      }
    }
    droppedBytes += source.remaining();
    source.position(source.limit());
    return bytes;
  }

  /** Returns whether any bytes were dropped or could not be written. */
  public boolean hasBrokenOff() {
    return droppedBytes > 0 || fault != null;
  }

  /** Returns the number of bytes accepted for writing. */
  public long takenBytes() {
    return takenBytes;
  }

  /** Returns the number of bytes dropped because the disk fell behind or failed. */
  public long droppedBytes() {
    return droppedBytes;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  /**
   * Blocks until all accepted bytes are written, then closes the file.
   *
   * @throws IOException if a write failed
   */
  @Override
  public void close() throws IOException {
    if (!open) {
      return;
    }
    open = false;
    if (chunk != null) {
      handOn();
    }
    full.add(END);
    try {
      writer.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    disk.close();
    if (fault != null) {
      throw fault;
    }
  }

  private boolean hasChunk() {
    if (chunk == null) {
      chunk = empty.poll();
    }
    if (chunk == null && chunks < maxChunks) {
      chunks++;
      chunk = ByteBuffer.allocate(chunkBytes);
    }
    return chunk != null;
  }

  private void handOn() {
    full.add(chunk.flip());
    chunk = null;
  }

  // Compare by identity: every empty buffer equals the END sentinel.
  @SuppressWarnings("ReferenceEquality")
  private void writeChunks() {
    try {
      for (ByteBuffer next = full.take(); next != END; next = full.take()) {
        while (next.hasRemaining() && fault == null) {
          disk.write(next);
        }
        empty.add(next.clear());
      }
    } catch (IOException refused) {
      fault = refused;
    } catch (InterruptedException stopped) {
      fault = new IOException("the writing thread was interrupted", stopped);
    }
  }
}

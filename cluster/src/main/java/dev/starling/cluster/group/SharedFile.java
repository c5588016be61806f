package dev.starling.cluster.group;

import dev.starling.cluster.NodeException;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.InboxLocks;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.params.ParameterVector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A {@link SharedModel} in a file that a trainer in another process maps too: the header, the
 * weights of both inboxes, θ, and both inboxes, each on a page boundary. The lock of inbox i is the
 * POSIX lock of byte i, which the kernel releases when its holder dies.
 */
public final class SharedFile implements InboxLocks, AutoCloseable {
  public static final int VERSION = 1;

  /** The bytes "STRGRP", 0 and the version. */
  private static final long MAGIC = 0x5052_4752_5453L | (long) VERSION << 56;

  private static final int PAGE_BYTES = 4096;
  private static final int MIB = 1 << 20;

  /** Locked by the node while it runs. */
  private static final int NODE_BYTE = 2;

  private final FileChannel channel;
  private final int blocks;
  private final FileLock[] locks = new FileLock[2];
  private SharedModel model;

  private SharedFile(FileChannel channel, int blocks) {
    this.channel = channel;
    this.blocks = blocks;
  }

  /**
   * Maps the file of an earlier node of the same trainer, or else sizes an empty file and reserves
   * all of its pages, so that no access can raise SIGBUS.
   *
   * @param availableBytes the memory that the machine can spare
   * @throws IllegalArgumentException if the file holds anything else, or another node uses it
   * @throws NodeException if the memory or the space does not suffice
   */
  public static SharedFile open(Path path, TensorLayout layout, long availableBytes) {
    SharedFile file = null;
    try {
      file =
          new SharedFile(
              FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE),
              layout.blocks());
      file.attach(path, layout, availableBytes);
      return file;
    } catch (IOException fault) {
      CloseHelper.quietClose(file);
      throw new NodeException("the shared file " + path + " cannot be used: " + fault, fault);
    } catch (RuntimeException fault) {
      CloseHelper.quietClose(file);
      throw fault;
    }
  }

  private void attach(Path path, TensorLayout layout, long availableBytes) throws IOException {
    if (channel.tryLock(NODE_BYTE, 1, false) == null) {
      throw new IllegalArgumentException("another node is using the shared file " + path);
    }
    boolean isNew = channel.size() == 0;
    if (!isNew && !holds(layout)) {
      throw new IllegalArgumentException(
          "the shared file " + path + " must be empty, or be that of the same model's last node");
    }
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
    if (isNew) {
      reserve(availableBytes);
    }
    model =
        new SharedModel(
            new UnsafeBuffer(map(0, SharedModel.HEADER_BYTES)),
            vector(parametersOffset(), blocks * SharedModel.BLOCK_LENGTH),
            List.of(
                vector(inboxOffset(0), blocks * SharedModel.BLOCK_LENGTH),
                vector(inboxOffset(1), blocks * SharedModel.BLOCK_LENGTH)),
            List.of(vector(weightsOffset(0), blocks), vector(weightsOffset(1), blocks)),
            this);
    if (isNew) {
      model.initialise(layout);
      model.set(HeaderWord.MAGIC, MAGIC);
    }
  }

  private boolean holds(TensorLayout layout) throws IOException {
    ByteBuffer words = ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.nativeOrder());
    return channel.size() == bytes()
        && channel.read(words, 0) == words.capacity()
        && words.getLong(HeaderWord.MAGIC.index() * Long.BYTES) == MAGIC
        && words.getLong(HeaderWord.LAYOUT.index() * Long.BYTES) == layout.hash();
  }

  /** Writes zeros, because Java has no {@code fallocate}. */
  private void reserve(long availableBytes) throws IOException {
    String need =
        "the model and its two inboxes need %d MiB of shared memory"
            .formatted((bytes() + MIB - 1) / MIB);
    if (bytes() > availableBytes) {
      throw new NodeException(
          "%s, and %d MiB are available: free some memory, or freeze some parameters"
              .formatted(need, availableBytes / MIB),
          null);
    }
    ByteBuffer zeros = ByteBuffer.allocateDirect(MIB);
    try {
      long at = 0;
      while (at < bytes()) {
        at += channel.write(zeros.clear().limit((int) Math.min(MIB, bytes() - at)), at);
      }
    } catch (IOException full) {
      channel.truncate(0);
      throw new NodeException(
          ("%s, which cannot be reserved (%s): free or enlarge the file's directory (--shm-size"
                  + " for a container)")
              .formatted(need, full.getMessage()),
          full);
    }
  }

  private ParameterVector vector(long offset, int length) throws IOException {
    return ParameterVector.over(map(offset, (long) length * Float.BYTES));
  }

  private ByteBuffer map(long offset, long bytes) throws IOException {
    return channel.map(FileChannel.MapMode.READ_WRITE, offset, bytes);
  }

  public SharedModel model() {
    return model;
  }

  /** Returns the byte offset of the weights of inbox 0 or 1. */
  public long weightsOffset(int box) {
    return SharedModel.HEADER_BYTES + (long) box * BitUtil.align(blocks * Float.BYTES, PAGE_BYTES);
  }

  /** Returns the byte offset of θ. */
  public long parametersOffset() {
    return weightsOffset(2);
  }

  /** Returns the byte offset of inbox 0 or 1. */
  public long inboxOffset(int box) {
    return parametersOffset() + (1L + box) * blocks * SharedModel.BLOCK_LENGTH * Float.BYTES;
  }

  /** Returns the size of the file. */
  public long bytes() {
    return inboxOffset(2);
  }

  @Override
  public boolean tryLock(int box) {
    try {
      locks[box] = channel.tryLock(box, 1, false);
      return locks[box] != null;
    } catch (IOException fault) {
      throw new UncheckedIOException("the shared file cannot be locked", fault);
    }
  }

  @Override
  public void unlock(int box) {
    try {
      locks[box].release();
    } catch (IOException fault) {
      throw new UncheckedIOException("the shared file cannot be unlocked", fault);
    }
  }

  /** Releases the locks. The mappings stay valid while the model is reachable. */
  @Override
  public void close() {
    CloseHelper.close(channel);
  }
}

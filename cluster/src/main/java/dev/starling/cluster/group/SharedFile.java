package dev.starling.cluster.group;

import dev.starling.cluster.NodeException;
import dev.starling.learning.external.FragmentQueue;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.ModelShape;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.params.ParameterVector;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A {@link SharedModel} in a file that a trainer in another process maps too: the header, and then
 * several regions, each on a page boundary. The package {@code dev.starling.ops.member} specifies
 * the file.
 */
public final class SharedFile implements AutoCloseable {
  public static final int VERSION = 2;

  /** The bytes "STRGRP", 0 and the version. */
  private static final long MAGIC = 0x5052_4752_5453L | (long) VERSION << 56;

  private static final int PAGE_BYTES = 4096;
  private static final int MIB = 1 << 20;

  /** Locked by the node while it runs. */
  private static final int NODE_BYTE = 2;

  private final FileChannel channel;
  private final ModelShape shape;

  /** The byte offset of each region, followed by the size of the file. */
  private final long[] offsets;

  private SharedModel model;

  private SharedFile(FileChannel channel, ModelShape shape) {
    this.channel = channel;
    this.shape = shape;
    long[] sizes = sizesOfQueues(shape);
    offsets = new long[sizes.length + 1];
    offsets[0] = SharedModel.HEADER_BYTES;
    for (int i = 0; i < sizes.length; i++) {
      offsets[i + 1] = BitUtil.align(offsets[i] + sizes[i], PAGE_BYTES);
    }
  }

  /** Returns the bytes of the inbox's records and values, and of the outbox's. */
  private static long[] sizesOfQueues(ModelShape shape) {
    return new long[] {
      recordBytes(shape.inboxCapacity()),
      (long) shape.inboxCapacity() * Float.BYTES,
      recordBytes(shape.outboxCapacity()),
      (long) shape.outboxCapacity() * Float.BYTES
    };
  }

  private static long recordBytes(int capacity) {
    return (long) FragmentQueue.slotsFor(capacity) * FragmentQueue.RECORD_BYTES;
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
              layout.shape());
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
    AtomicBuffer header = new UnsafeBuffer(map(0, SharedModel.HEADER_BYTES));
    model =
        new SharedModel(
            header,
            shape,
            layout.spans(),
            queue(0, shape.inboxCapacity()),
            queue(2, shape.outboxCapacity()));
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
        "the shared file needs %d MiB, and the node %d MiB for its copy of the model"
            .formatted((bytes() + MIB - 1) / MIB, (nodeBytes() + MIB - 1) / MIB);
    if (bytes() + nodeBytes() > availableBytes) {
      throw new NodeException(
          "%s, but %d MiB are available: free some memory, or freeze some parameters"
              .formatted(need, availableBytes / MIB));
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
          ("%s, but the file cannot be reserved (%s): free or enlarge its directory (--shm-size"
                  + " for a container)")
              .formatted(need, full.getMessage()),
          full);
    }
  }

  /** Returns the node's own memory: its mirror and one request. */
  private long nodeBytes() {
    return ((long) shape.length() + shape.window()) * Float.BYTES;
  }

  private FragmentQueue queue(int region, int capacity) throws IOException {
    return new FragmentQueue(
        new UnsafeBuffer(map(offsets[region], recordBytes(capacity))),
        ParameterVector.over(map(offsets[region + 1], (long) capacity * Float.BYTES)));
  }

  private ByteBuffer map(long offset, long bytes) throws IOException {
    return channel.map(FileChannel.MapMode.READ_WRITE, offset, bytes);
  }

  public SharedModel model() {
    return model;
  }

  /** Returns the byte offset of a region: the inbox's records and values, then the outbox's. */
  public long offsetOf(int region) {
    return offsets[region];
  }

  public long bytes() {
    return offsets[offsets.length - 1];
  }

  /** Releases the lock. The mappings stay valid while the model is reachable. */
  @Override
  public void close() {
    CloseHelper.close(channel);
  }
}

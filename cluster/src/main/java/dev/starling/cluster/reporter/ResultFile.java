package dev.starling.cluster.reporter;

import dev.starling.cluster.messages.ModelPart;
import dev.starling.measure.LinkPart;
import dev.starling.params.ParameterVector;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.agrona.CloseHelper;

/**
 * A node's models and link counters of one finished run, in a temporary file, so that they take no
 * memory from later runs. The file disappears with the process. All methods block. Thread-safe.
 */
final class ResultFile implements AutoCloseable {
  private static final int LINK_BYTES = 3 * Integer.BYTES + 2 * Long.BYTES;

  private record Extent(long position, int elements) {}

  private final Map<Integer, Extent> models = new HashMap<>();
  private final Map<Long, Extent> links = new HashMap<>();
  private final Path directory;

  /** Null before the first write. */
  private FileChannel channel;

  private long sizeBytes;

  /** The first failure to write, which is not thrown, because that would end a lane. */
  private IOException failure;

  ResultFile(Path directory) {
    this.directory = directory;
  }

  synchronized void addModel(int learner, ParameterVector theta) {
    Extent extent = new Extent(sizeBytes, theta.length());
    for (int next = 0; next < theta.length(); ) {
      ByteBuffer chunk =
          ByteBuffer.allocate(
              Float.BYTES * Math.min(ModelPart.MAX_PARAMETERS, theta.length() - next));
      while (chunk.hasRemaining()) {
        chunk.putFloat(theta.get(next++));
      }
      append(chunk.flip());
    }
    if (failure == null) {
      models.put(learner, extent);
    }
  }

  synchronized void addLinks(LinkPart page) {
    Extent extent = new Extent(sizeBytes, page.sent().length);
    ByteBuffer bytes = ByteBuffer.allocate(LINK_BYTES * extent.elements());
    for (int i = 0; i < extent.elements(); i++) {
      bytes.putInt(page.sent()[i]).putInt(page.mixed()[i]).putInt(page.rows()[i]);
      bytes.putLong(page.heardNs()[i]).putLong(page.stalenessSums()[i]);
    }
    append(bytes.flip());
    if (failure == null) {
      links.put(page.from(), extent);
    }
  }

  /** Returns why some models or links are missing. Those added before the failure are readable. */
  synchronized Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  synchronized ModelPart model(int learner, int from) {
    Extent extent = models.get(learner);
    if (extent == null || from < 0 || from > extent.elements()) {
      return ModelPart.none(learner);
    }
    float[] values = new float[Math.min(ModelPart.MAX_PARAMETERS, extent.elements() - from)];
    read(extent.position() + (long) Float.BYTES * from, Float.BYTES * values.length)
        .asFloatBuffer()
        .get(values);
    return new ModelPart(learner, from, values);
  }

  synchronized LinkPart links(long from) {
    Extent extent = links.getOrDefault(from, new Extent(0, 0));
    LinkPart page = LinkPart.none(from, extent.elements());
    ByteBuffer bytes = read(extent.position(), LINK_BYTES * extent.elements());
    for (int i = 0; i < extent.elements(); i++) {
      page.sent()[i] = bytes.getInt();
      page.mixed()[i] = bytes.getInt();
      page.rows()[i] = bytes.getInt();
      page.heardNs()[i] = bytes.getLong();
      page.stalenessSums()[i] = bytes.getLong();
    }
    return page;
  }

  private void append(ByteBuffer bytes) {
    try {
      while (failure == null && bytes.hasRemaining()) {
        if (channel == null) {
          channel =
              FileChannel.open(
                  Files.createTempFile(directory, "starling-results-", ""),
                  StandardOpenOption.READ,
                  StandardOpenOption.WRITE,
                  StandardOpenOption.DELETE_ON_CLOSE);
        }
        sizeBytes += channel.write(bytes);
      }
    } catch (IOException error) {
      failure = error;
    }
  }

  private ByteBuffer read(long position, int length) {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    try {
      while (bytes.hasRemaining()) {
        if (channel.read(bytes, position + bytes.position()) < 0) {
          throw new EOFException("the file of results is truncated");
        }
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    return bytes.flip();
  }

  @Override
  public synchronized void close() {
    models.clear();
    links.clear();
    CloseHelper.quietClose(channel);
  }
}

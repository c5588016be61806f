package dev.starling.cluster.aeron.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Packets through a socket that takes and yields random numbers of bytes. */
class RecordsTest {
  private static final int MAX_BYTES = 65_504;

  private final List<ByteBuffer> received = new ArrayList<>();
  private final RecordReader.PacketHandler collector =
      packet -> {
        byte[] bytes = new byte[packet.capacity()];
        packet.getBytes(0, bytes);
        received.add(ByteBuffer.wrap(bytes));
      };

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 20);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldDeliverExactlyThePacketsThatWereTaken(long seed) throws IOException {
    Random random = new Random(seed);
    Wire wire = new Wire(random);
    List<ByteBuffer> taken = new ArrayList<>();
    try (RecordWriter writer = new RecordWriter(MAX_BYTES);
        RecordReader reader = new RecordReader(MAX_BYTES)) {
      for (int i = 0; i < 200; i++) {
        int[] lengths = {28, 32, 64, MAX_BYTES, 28 + random.nextInt(MAX_BYTES - 27)};
        byte[] packet = new byte[lengths[random.nextInt(lengths.length)]];
        random.nextBytes(packet);
        boolean isTaken = writer.write(wire, ByteBuffer.wrap(packet));
        assertThat(isTaken || packet.length > RecordWriter.MAX_CONTROL_BYTES).isTrue();
        if (isTaken) {
          taken.add(ByteBuffer.wrap(packet));
        }
        reader.read(wire, collector);
      }
      while (!writer.flush(wire) || wire.hasBytes()) {
        reader.read(wire, collector);
      }
    }
    assertThat(received).hasSizeGreaterThan(100).isEqualTo(taken);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldYieldOnlyPacketsOfValidLengthFromGarbage(long seed) {
    Random random = new Random(seed);
    Wire wire = new Wire(random);
    for (int i = 0; i < 50_000; i++) {
      // Small numbers pass for lengths, so the reader gets deep into the garbage.
      wire.bytes.putLong(random.nextInt(50) == 0 ? random.nextLong() : 8L * random.nextInt(200));
    }
    assertThatThrownBy(() -> readAll(wire)).isInstanceOf(ProtocolException.class);
    assertThat(received).allMatch(packet -> packet.capacity() >= RecordReader.MIN_PACKET_BYTES);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, -1, 27, MAX_BYTES + 1, (1L << 32) + 64})
  void shouldRefuseALengthOutOfRange(long length) {
    Wire wire = new Wire(new Random(1));
    wire.bytes.putLong(length);
    assertThatThrownBy(() -> readAll(wire)).hasMessage("a record has the invalid length " + length);
  }

  @Test
  void shouldCountNoBytesUntilAPacketIsComplete() throws IOException {
    Wire wire = new Wire(new Random(1));
    wire.bytes.putLong(64).put(new byte[63]);
    try (RecordReader reader = new RecordReader(MAX_BYTES)) {
      while (wire.hasBytes()) {
        assertThat(reader.read(wire, collector)).isZero();
      }
      wire.bytes.put((byte) 0);
      int bytes = 0;
      while (wire.hasBytes()) {
        bytes += reader.read(wire, collector);
      }
      assertThat(bytes).isEqualTo(RecordReader.PREFIX_BYTES + 64);
    }
  }

  private void readAll(Wire wire) throws IOException {
    try (RecordReader reader = new RecordReader(MAX_BYTES)) {
      while (wire.hasBytes()) {
        reader.read(wire, collector);
      }
    }
  }

  private static final class Wire implements GatheringByteChannel, ReadableByteChannel {
    final ByteBuffer bytes = ByteBuffer.allocate(8 << 20).order(ByteOrder.LITTLE_ENDIAN);
    private final Random random;
    private int readPosition;

    Wire(Random random) {
      this.random = random;
    }

    boolean hasBytes() {
      return readPosition < bytes.position();
    }

    /** Nothing, a part of a prefix, a part of a packet, or several packets. */
    private int quota() {
      return random.nextInt(new int[] {1, 16, MAX_BYTES, 4 * MAX_BYTES}[random.nextInt(4)]);
    }

    @Override
    public int read(ByteBuffer target) {
      int count = Math.min(quota(), Math.min(target.remaining(), bytes.position() - readPosition));
      target.put(bytes.array(), readPosition, count);
      readPosition += count;
      return count;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
      int quota = quota();
      int written = 0;
      for (int i = offset; i < offset + length; i++) {
        int count = Math.min(quota - written, sources[i].remaining());
        sources[i].get(bytes.array(), bytes.position(), count);
        bytes.position(bytes.position() + count);
        written += count;
      }
      return written;
    }

    @Override
    public long write(ByteBuffer[] sources) {
      return write(sources, 0, sources.length);
    }

    @Override
    public int write(ByteBuffer source) {
      return (int) write(new ByteBuffer[] {source});
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }
}

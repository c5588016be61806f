package dev.starling.recording;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.ReusedFrame;
import dev.starling.params.ParameterView;
import dev.starling.params.WordBuffer;
import java.io.DataInputStream;
import java.io.IOException;

/** A frame read from a recording. Reused for successive frames; used by one thread. */
final class RecordedFrame extends ReusedFrame {
  private static final FrameKind[] KINDS = FrameKind.values();

  private final WordBuffer payload = new WordBuffer();
  private final ParameterView parameters = new ParameterView();
  private final long[] versions;

  private long value;

  /**
   * @param columns maximum number of versions in a frame
   */
  RecordedFrame(int columns) {
    versions = new long[columns];
  }

  RecordedFrame read(DataInputStream in) throws IOException {
    byte marked = in.readByte();
    setDelayed((marked & InputLogFormat.DELAYED) != 0);
    int number = marked & ~InputLogFormat.DELAYED;
    if (number < 0 || number >= KINDS.length) {
      throw new IOException("a frame of the unknown kind " + number);
    }
    kind = KINDS[number];
    session = in.readInt();
    source = in.readInt();
    target = in.readInt();
    pushSequence = in.readLong();
    sourceVersion = in.readLong();
    capacityIntegral = Double.longBitsToDouble(in.readLong());
    offset = in.readInt();
    length = in.readInt();
    int room =
        switch (kind.payload()) {
          case VERSIONS -> versions.length;
          case PARAMETERS -> WordBuffer.MAX_WORDS;
          case VALUE -> 1;
        };
    if (length < 0 || length > room) {
      throw new IOException("a frame of " + length + " values where " + room + " are the most");
    }
    for (int i = 0; i < length; i++) {
      switch (kind.payload()) {
        case VERSIONS -> versions[i] = in.readLong();
        case PARAMETERS -> payload.vector(i + 1).set(i, Float.intBitsToFloat(in.readInt()));
        case VALUE -> value = in.readLong();
      }
    }
    int values = kind.payload() == FrameKind.Payload.PARAMETERS ? length : 0;
    parameters.wrap(payload.vector(values), 0, values);
    return this;
  }

  @Override
  public long version(int index) {
    return versions[index];
  }

  @Override
  public ParameterView parameters() {
    return parameters;
  }

  @Override
  public long value() {
    return value;
  }
}

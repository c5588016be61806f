package dev.starling.recording;

import dev.starling.baseline.Fingerprint;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.learning.settings.Anneal;
import dev.starling.run.LearnerSource;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.function.Supplier;

/**
 * Deterministic replay: feeds a recording from {@link InputRecorder} to a fresh learner and
 * compares every effect, and finally θ and the versions, bit for bit. Reproducing a learner from a
 * real run proves that both hosts run the same learner. A truncated recording, such as that of a
 * killed host, is compared as far as it goes. Used by one thread.
 */
public final class InputReplay {
  private static final double NANOS = 1e9;
  private static final Offer[] OFFERS = Offer.values();

  /** Sanity limit: a longer text means that the recording is corrupt. */
  private static final int MAX_TEXT_BYTES = 1 << 16;

  private static final int MAX_PEER_WORDS = 1 << 20;

  private final DataInputStream in;
  private final Learner learner;
  private final Comparing comparing = new Comparing();

  private long inputs;
  private byte inputKind;
  private long inputNs;
  private long startNs;
  private long effects;
  private String difference = "";
  private boolean ended;
  private boolean brokenOff;

  private InputReplay(DataInputStream in, Learner learner) {
    this.in = in;
    this.learner = learner;
  }

  /**
   * Replays up to the end of the recording or the first difference.
   *
   * @param source creates the recorded learner with the same settings, seed and data; this method
   *     closes that learner
   * @throws IllegalArgumentException if the input is not a recording of such a learner
   */
  public static Result run(InputStream recording, LearnerSource source) {
    DataInputStream in = new DataInputStream(new BufferedInputStream(recording));
    try {
      requireKnownFormat(in.readInt());
      int id = in.readInt();
      int incarnation = in.readInt();
      try (Learner fresh = source.newLearner(id, incarnation)) {
        InputReplay replay = new InputReplay(in, fresh);
        replay.requireShape(in.readInt(), in.readInt());
        replay.replayAll();
        return new Result(id, replay.inputs, replay.effects, replay.ended, replay.difference);
      }
    } catch (IOException fault) {
      throw new UncheckedIOException("the recording of a learner cannot be read", fault);
    }
  }

  private static void requireKnownFormat(int magic) {
    if (magic >>> Byte.SIZE != InputLogFormat.MAGIC >>> Byte.SIZE) {
      throw new IllegalArgumentException("not a recording of a learner's inputs");
    }
    if (magic != InputLogFormat.MAGIC && magic != InputLogFormat.MAGIC_WITHOUT_STALLS) {
      throw new IllegalArgumentException(
          "the recording has format %d, and this Starling reads formats %d and %d: use the version that wrote it"
              .formatted(
                  magic & 0xff,
                  InputLogFormat.MAGIC_WITHOUT_STALLS & 0xff,
                  InputLogFormat.MAGIC & 0xff));
    }
  }

  private void requireShape(int versions, int parameters) {
    if (versions != learner.versions().count() || parameters != learner.parameters().length()) {
      throw new IllegalArgumentException(
          "the recording of learner %d has %d versions and %d parameters, the run %d and %d"
              .formatted(
                  learner.id(),
                  versions,
                  parameters,
                  learner.versions().count(),
                  learner.parameters().length()));
    }
  }

  private void replayAll() throws IOException {
    RecordedFrame frame = new RecordedFrame(learner.versions().count());
    try {
      while (!ended && !brokenOff && difference.isEmpty()) {
        replayNext(in.readByte(), frame);
      }
    } catch (EOFException endOfFile) {
      // Truncated: everything present was compared, and the result is marked incomplete.
      brokenOff = true;
    }
  }

  private void replayNext(byte kind, RecordedFrame frame) throws IOException {
    if (kind == InputLogFormat.END) {
      compareEnd();
      ended = true;
      return;
    }
    if (kind >= InputLogFormat.PUSH) {
      differ("a recorded " + InputLogFormat.words(kind) + " is missing");
      return;
    }
    inputs++;
    inputKind = kind;
    inputNs = in.readLong();
    startNs = inputs == 1 ? inputNs : startNs;
    long nowNs = inputNs;
    switch (kind) {
      case InputLogFormat.START -> learner.start(nowNs, comparing);
      case InputLogFormat.AWAIT ->
          learner.awaitModel(in.readLong(), in.readLong(), nowNs, comparing);
      case InputLogFormat.STEP -> learner.onStep(nowNs, comparing);
      case InputLogFormat.TICK -> learner.onGossipTick(nowNs, comparing);
      case InputLogFormat.FRAME -> learner.onFrame(frame.read(in), nowNs, comparing);
      case InputLogFormat.SENT -> learner.onPushSent(readOffer(), nowNs, comparing);
      case InputLogFormat.PEERS -> learner.onPeersChanged(readPeers(), nowNs, comparing);
      case InputLogFormat.PLAN -> learner.onPlan(readPlan(), nowNs, comparing);
      case InputLogFormat.STALL -> learner.onStall(in.readLong());
      case InputLogFormat.ANNEAL -> learner.onAnneal(new Anneal(in.readLong(), in.readLong()));
      case InputLogFormat.STOP -> learner.stop(nowNs);
      default -> throw new IOException("input " + inputs + " is of the unknown kind " + kind);
    }
  }

  /** Records a difference and its position in the recording. */
  private void differ(String what) {
    difference =
        "at input %d, a %s %.6f s after the first: %s"
            .formatted(inputs, InputLogFormat.words(inputKind), (inputNs - startNs) / NANOS, what);
  }

  private BitSet readPeers() throws IOException {
    int count = in.readInt();
    if (count < 0 || count > MAX_PEER_WORDS) {
      throw new IOException("a set of peers of " + count + " words");
    }
    long[] words = new long[count];
    for (int i = 0; i < words.length; i++) {
      words[i] = in.readLong();
    }
    return BitSet.valueOf(words);
  }

  private GossipPlan readPlan() throws IOException {
    int updateLength = in.readInt();
    int leadFactor = in.readInt();
    double localPushes = in.readDouble();
    double remotePushes = in.readDouble();
    int fanOut = in.readInt();
    double maxRate = in.readDouble();
    int count = in.readInt();
    int learners = learner.versions().origins().learners();
    if (count < 0 || count > learners) {
      throw new IOException("a plan with " + count + " learners on one machine");
    }
    int[] neighbours = new int[count];
    for (int i = 0; i < count; i++) {
      neighbours[i] = in.readInt();
      if (neighbours[i] < 0 || neighbours[i] >= learners) {
        throw new IOException("a plan with the unknown learner " + neighbours[i]);
      }
    }
    return new GossipPlan(
        updateLength, leadFactor, localPushes, remotePushes, fanOut, maxRate, neighbours);
  }

  private Offer readOffer() throws IOException {
    byte number = in.readByte();
    if (number < 0 || number >= OFFERS.length) {
      throw new IOException("an outcome of the unknown kind " + number);
    }
    return OFFERS[number];
  }

  private String readText() throws IOException {
    int bytes = in.readInt();
    if (bytes < 0 || bytes > MAX_TEXT_BYTES) {
      throw new IOException("a text of " + bytes + " bytes");
    }
    return new String(in.readNBytes(bytes), StandardCharsets.UTF_8);
  }

  private void compareEnd() throws IOException {
    if (in.readLong() != Fingerprint.of(learner.parameters())) {
      difference = "the models differ at the end";
    }
    boolean same = in.readLong() == learner.versions().own();
    for (int column = 0; column < learner.versions().count(); column++) {
      same &= in.readLong() == learner.versions().column(column);
    }
    if (!same && difference.isEmpty()) {
      difference = "the versions differ at the end";
    }
  }

  /**
   * The outcome of a replay.
   *
   * @param learner id of the recorded learner
   * @param inputs number of inputs fed to the learner
   * @param effects number of effects compared
   * @param complete whether the end marker was reached; otherwise θ was not compared
   * @param difference the first difference; empty if there is none
   */
  public record Result(
      int learner, long inputs, long effects, boolean complete, String difference) {
    /** Returns whether the replay matched the recording bit for bit up to its end. */
    public boolean isEqual() {
      return complete && difference.isEmpty();
    }
  }

  /** Compares each effect with the next recorded one. */
  private final class Comparing implements LearnerEffects {
    @Override
    public void push(int peer) {
      expect(InputLogFormat.PUSH, () -> in.readInt() == peer, () -> "push to " + peer);
    }

    @Override
    public void send(PeerMessage message) {
      expect(
          InputLogFormat.SEND,
          () ->
              in.readInt() == message.target()
                  && in.readLong() == message.sequence()
                  && in.readLong() == message.value()
                  && in.readInt() == message.firstParameter()
                  && in.readInt() == message.endParameter(),
          message::toString);
    }

    @Override
    public void wakeAt(Wake kind, long deadlineNs) {
      expect(
          InputLogFormat.WAKE,
          () -> in.readByte() == kind.ordinal() && in.readLong() == deadlineNs,
          () -> "wake for " + kind + " at " + deadlineNs);
    }

    @Override
    public void record(Measure measure, double value) {
      expect(
          InputLogFormat.RECORD,
          () ->
              in.readByte() == measure.ordinal()
                  && in.readLong() == Double.doubleToRawLongBits(value),
          () -> measure + " of " + value);
    }

    @Override
    public void quarantined(String reason) {
      expect(InputLogFormat.QUARANTINED, () -> readText().equals(reason), () -> reason);
    }

    private void expect(byte kind, Recorded recorded, Supplier<String> effect) {
      if (brokenOff || !difference.isEmpty()) {
        return;
      }
      effects++;
      try {
        byte presence = in.readByte();
        if (presence != kind) {
          differ(
              "%s where a %s is recorded".formatted(effect.get(), InputLogFormat.words(presence)));
        } else if (!recorded.equalsNow()) {
          differ("%s where another one is recorded".formatted(effect.get()));
        }
      } catch (EOFException endOfFile) {
        brokenOff = true;
      } catch (IOException fault) {
        throw new UncheckedIOException("the recording of a learner cannot be read", fault);
      }
    }
  }

  /** Reads a recorded effect and compares it. */
  @FunctionalInterface
  private interface Recorded {
    boolean equalsNow() throws IOException;
  }
}

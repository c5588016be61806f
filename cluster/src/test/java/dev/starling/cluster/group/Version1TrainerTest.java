package dev.starling.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.FragmentQueue;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.ModelMirror;
import dev.starling.learning.external.ModelShape;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.message.FrameKind;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.TensorSpans;
import dev.starling.random.RandomStream;
import dev.starling.version.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node with small queues, and a transcription of the NumPy client of the shared file's version 1.
 * A step adds {@link #STEP} to every parameter and a move adds whole numbers, so a lost or repeated
 * move cannot pass for an old value.
 */
class Version1TrainerTest {
  private static final int BLOCK = SharedModel.BLOCK_LENGTH;
  private static final int SCHEDULES = 40;
  private static final int ACTIONS = 400;
  private static final float STEP = 0x1p-8f;

  /** Covers rounding, and the 2⁻¹⁰ of the latest steps that each move undoes. */
  private static final float TOLERANCE = STEP / 4;

  // Byte offsets in the header, from the package dev.starling.ops.member.
  private static final int ACTIVE = 13 * Long.BYTES;
  private static final int FILLED = 16 * Long.BYTES;

  private FileChannel channel;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    channel = FileChannel.open(Files.createFile(folder.resolve("locks")), StandardOpenOption.WRITE);
  }

  @AfterEach
  void close() throws IOException {
    channel.close();
  }

  @Test
  void shouldMirrorSomeStepAndEveryMoveInAnyInterleaving() {
    for (int seed = 0; seed < SCHEDULES; seed++) {
      try (Pair pair = new Pair(seed)) {
        for (int action = 0; action < ACTIONS; action++) {
          pair.act();
          pair.assertInvariant();
        }
        pair.drain();

        pair.assertLacksAtMost(0, pair.theta, 0, pair.length);
      }
    }
  }

  @Test
  void shouldLeaveNoNanInAnInboxOnceAModelHasBeenReplaced() {
    for (int seed = 0; seed < SCHEDULES; seed++) {
      try (Pair pair = new Pair(seed)) {
        pair.theta.fill(Float.NaN);
        for (int box = 0; box < 2; box++) {
          pair.move(pair.length - 1, 1);
          pair.drain();
        }
        pair.store();

        // The client also multiplies the other blocks of an inbox, by their weight of 0.
        for (int box = 0; box < 2; box++) {
          pair.move(0, 1);
          pair.drain();
        }

        pair.assertLacksAtMost(0, pair.theta, 0, pair.length);
      }
    }
  }

  @Test
  void shouldServeANodeThatHasRestartedBesideAFilledInbox() {
    try (Pair pair = new Pair(0)) {
      pair.move(0, 100);
      pair.mirror().flush();
      pair.standIn.run();

      pair.startNode();
      pair.move(50, 100);
      pair.drain();

      pair.assertLacksAtMost(0, pair.theta, 0, pair.length);
    }
  }

  /** A node and its client, whose sizes the seed draws. */
  private final class Pair implements AutoCloseable {
    final int length;
    final ParameterVector theta;
    Version1Trainer standIn;

    private final int seed;
    private final RandomStream random;
    private final List<AutoCloseable> memory = new ArrayList<>();
    private final UnsafeBuffer header =
        new UnsafeBuffer(ByteBuffer.allocateDirect(SharedModel.HEADER_BYTES));
    private final ModelShape shape;
    private final List<ParameterVector> means;
    private final List<ParameterVector> weights;
    private final ParameterVector values;

    /** The client's parameters once all moves have been applied. */
    private final float[] expected;

    private SharedModel shared;
    private ExternalLearner learner;
    private long request = ExternalLearner.FIRST_REQUEST;

    Pair(int seed) {
      this.seed = seed;
      random = RandomStream.named(seed, "version 1", 0);
      length = 16 * (16 + random.nextInt(700));
      shape = new ModelShape(length, length);
      int padded = shape.blocks() * BLOCK;
      theta = vector(padded);
      values = vector(padded);
      means = List.of(vector(padded), vector(padded));
      weights = List.of(vector(shape.blocks()), vector(shape.blocks()));
      expected = new float[length];
      startNode();
    }

    void startNode() {
      shared = new SharedModel(header, shape, TensorSpans.UNKNOWN, queue(BLOCK / 2), queue(BLOCK));
      standIn = new Version1Trainer(shared, channel, theta, means, weights);
      learner = new ExternalLearner(shared);
      memory.add(learner);
      int[] incarnations = new int[ExternalLearner.SLOTS];
      incarnations[1] = 1;
      learner.onPeersChanged(incarnations);
    }

    ModelMirror mirror() {
      return learner.mirror();
    }

    void act() {
      int offset = random.nextInt(length);
      int count = 1 + random.nextInt(length - offset);
      switch (random.nextInt(12)) {
        case 0 -> step();
        case 1, 2 -> applyInbox();
        case 3, 4, 5 -> standIn.run();
        case 6 -> learner.poll();
        case 7 -> mirror().flush();
        case 8 -> mirror().prefetch(offset, count, shared.get(HeaderWord.STEPS));
        case 9, 10 -> move(offset, count);
        default -> actRarely();
      }
    }

    private void actRarely() {
      switch (random.nextInt(4)) {
        case 0 -> store();
        case 1 -> pause();
        case 2 -> {
          long ticket = mirror().beginSnapshot();
          runUntil(() -> mirror().hasSnapshot(ticket));
          assertLacksAtMost(0, mirror().parameters(), 0, length);
        }
        default -> {
          // The moves in a node's own queue die with that node.
          drain();
          startNode();
        }
      }
    }

    void assertInvariant() {
      for (int from = 0; from < length; from += BLOCK) {
        long read = mirror().stepsAt(from, 1);
        if (read != ModelMirror.UNREAD) {
          long age = shared.get(HeaderWord.STEPS) - read;
          assertLacksAtMost(age, mirror().parameters(), from, Math.min(length, from + BLOCK));
        }
      }
    }

    void assertLacksAtMost(long steps, ParameterVector model, int from, int to) {
      float[] actual = new float[to - from];
      model.copyTo(from, actual, 0, actual.length);
      for (int i = from; i < to; i++) {
        float lack = expected[i] - actual[i - from];
        if (!(lack >= -TOLERANCE && lack <= STEP * (float) steps + TOLERANCE)) {
          throw new AssertionError(
              "seed %d: θ[%d] is %s, %d steps ago, and should now be %s"
                  .formatted(seed, i, actual[i - from], steps, expected[i]));
        }
      }
    }

    void move(int offset, int count) {
      float[] move = new float[count];
      int phase = random.nextInt(3);
      for (int i = 0; i < count; i++) {
        move[i] = (i + phase) % 3 - 1;
      }
      values.copyFrom(0, move, 0, count);
      if (mirror().add(offset, new ParameterView().wrap(values, 0, count))) {
        for (int i = 0; i < count; i++) {
          expected[offset + i] += move[i];
        }
      }
    }

    /** Hands the client the model of a peer, which must arrive bit for bit. */
    void store() {
      for (int i = 0; i < length; i++) {
        expected[i] = (float) random.nextDouble();
      }
      values.fill(0);
      values.copyFrom(0, expected, 0, length);
      long[] versions = new long[ExternalLearner.SLOTS];
      versions[1] = Version.of(1, 0);
      learner.awaitModel(++request, 0, block -> 1);
      ExchangeFrame frame = new ExchangeFrame().aim(1, 0, request, versions[1], 0);
      learner.onFrame(frame.carry(FrameKind.PUSH_VERSIONS, versions, 0, versions.length));
      ParameterView model = new ParameterView().wrap(values, 0, values.length());
      learner.onFrame(frame.carry(FrameKind.PUSH_PARAMETERS, 0, model));
      assertThat(learner.hasAwaitedModel()).isTrue();
      runUntil(mirror()::store);

      assertThat(Arrays.mismatch(Arrays.copyOf(theta.toArray(), length), expected))
          .as("the first wrong parameter of seed %d", seed)
          .isEqualTo(-1);
    }

    void drain() {
      runUntil(() -> mirror().hasApplied(mirror().mark()));
    }

    /** The client swaps other weights in, which neither the mirror nor an inbox may see. */
    private void pause() {
      float[] own = theta.toArray();
      shared.add(HeaderWord.PAUSES, 1);
      theta.fill(1e6f);
      mirror().flush();
      standIn.run();
      learner.poll();
      theta.copyFrom(own);
      shared.add(HeaderWord.PAUSES, 1);
    }

    private void runUntil(BooleanSupplier isDone) {
      for (int round = 0; !isDone.getAsBoolean(); round++) {
        assertThat(round).as("rounds of seed %d", seed).isLessThan(1000);
        mirror().flush();
        standIn.run();
        applyInbox();
        learner.poll();
      }
    }

    private void step() {
      float[] own = theta.toArray();
      for (int i = 0; i < length; i++) {
        own[i] += STEP;
        expected[i] += STEP;
      }
      theta.copyFrom(own);
      shared.add(HeaderWord.STEPS, 1);
    }

    private void applyInbox() {
      int active = (int) header.getLong(ACTIVE);
      if (isFilled(active) && !isFilled(1 - active)) {
        active = 1 - active;
        header.putLong(ACTIVE, active);
      }
      int box = 1 - active;
      if (isFilled(box)) {
        float[] own = theta.toArray();
        float[] mean = means.get(box).toArray();
        float[] byBlock = weights.get(box).toArray();
        for (int i = 0; i < own.length; i++) {
          float weight = byBlock[i / BLOCK];
          own[i] = (1 - weight) * (weight == 1 ? mean[i] : own[i]) + weight * mean[i];
        }
        theta.copyFrom(own);
        header.putLong(FILLED + box * Long.BYTES, 0);
      }
    }

    private boolean isFilled(int box) {
      return header.getLong(FILLED + box * Long.BYTES) != 0;
    }

    private FragmentQueue queue(int least) {
      FragmentQueue queue = FragmentQueue.allocate(least + random.nextInt(2 * BLOCK));
      memory.add(queue.values());
      return queue;
    }

    private ParameterVector vector(int count) {
      ParameterVector vector = ParameterVector.allocate(count);
      memory.add(vector);
      return vector;
    }

    @Override
    public void close() {
      CloseHelper.closeAll(memory);
    }
  }
}

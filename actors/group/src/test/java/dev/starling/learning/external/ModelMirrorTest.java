package dev.starling.learning.external;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.TensorSpans;
import dev.starling.random.RandomStream;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * A {@link ModelMirror} and a {@link BufferTrainer} over small queues. A step adds 1 to every
 * parameter, and a move adds a multiple of {@link #UNIT}, so all sums are exact, and a lost or
 * repeated move cannot pass for an old value.
 */
class ModelMirrorTest {
  private static final int BLOCK = SharedModel.BLOCK_LENGTH;
  private static final int SCHEDULES = 150;
  private static final int ACTIONS = 400;
  private static final int UNIT = 1024;

  private int refusedMoves;
  private int splitReads;

  @Test
  void shouldAverageOnlyTheMixedValuesOfABlock() {
    SharedModel shared =
        SharedModel.allocate(
            new TensorLayout(
                List.of(new TensorLayout.Tensor("weight", List.of(16L), "")),
                List.of(new TensorLayout.Tensor("codebook", List.of(16L), "")),
                List.of()));
    try (ExternalLearner node = new ExternalLearner(shared);
        ParameterVector peer = ParameterVector.allocate(SharedModel.BLOCK_LENGTH)) {
      peer.fill(2);

      node.mirror().mix(0, new ParameterView().wrap(peer, 0, peer.length()), 0.5f);

      assertThat(node.parameters().get(15)).isEqualTo(1);
      assertThat(node.parameters().get(16)).isZero();
    }
  }

  @Test
  void shouldTakeAtMostHalfOfARunningVariance() {
    List<TensorLayout.Tensor> tensors =
        Stream.of("norm.running_mean", "norm.running_var", "weight")
            .map(name -> new TensorLayout.Tensor(name, List.of(16L), ""))
            .toList();
    SharedModel shared = SharedModel.allocate(new TensorLayout(tensors, List.of()));
    float[] parameters = new float[48];
    Arrays.fill(parameters, 1);
    try (ExternalLearner node = new ExternalLearner(shared);
        ParameterVector move = ParameterVector.allocate(18)) {
      move.fill(-3);

      node.mirror().add(15, new ParameterView().wrap(move, 0, move.length()));
      node.mirror().flush();
      new BufferTrainer(shared, FloatBuffer.wrap(parameters), () -> 0).applyInbox();

      assertThat(Arrays.copyOfRange(parameters, 14, 17)).containsExactly(1, -2, 0.5f);
      assertThat(Arrays.copyOfRange(parameters, 31, 34)).containsExactly(0.5f, -2, 1);
    }
  }

  @Test
  void shouldMirrorSomeStepAndEveryMoveInAnyInterleaving() {
    for (int seed = 0; seed < SCHEDULES; seed++) {
      try (Pair pair = new Pair(seed)) {
        for (int action = 0; action < ACTIONS; action++) {
          pair.act();
          pair.assertInvariant();
        }
        pair.snapshot();
        pair.runUntil(() -> pair.mirror.hasApplied(pair.mirror.mark()));

        assertThat(Arrays.equals(pair.parameters, pair.expected)).as("seed %d", seed).isTrue();
        assertThat(pair.mirror.room()).as("seed %d", seed).isEqualTo(pair.inboxCapacity);
      }
    }
    assertThat(refusedMoves).as("full inboxes").isGreaterThan(SCHEDULES);
    assertThat(splitReads).as("blocks in two records").isGreaterThan(SCHEDULES / 2);
  }

  @Test
  void shouldServeNothingDuringAPause() {
    try (Pair pair = new Pair(0)) {
      pair.move(0, 1);
      pair.mirror.beginSnapshot();
      pair.mirror.flush();

      pair.shared.add(HeaderWord.PAUSES, 1);
      assertThat(pair.trainer.applyInbox() || pair.trainer.serveSnapshot()).isFalse();
      pair.shared.add(HeaderWord.PAUSES, 1);
      assertThat(pair.trainer.applyInbox() && pair.trainer.serveSnapshot()).isTrue();
    }
  }

  @Test
  void shouldLetAnotherThreadReadOnlyForASnapshot() {
    try (Pair pair = new Pair(0)) {
      pair.mirror.prefetch(0, 1, 0);
      pair.mirror.flush();

      assertThat(pair.trainer.serveSnapshot()).isFalse();
      assertThat(pair.trainer.serveOutbox()).isTrue();
    }
  }

  @Test
  void shouldSuspectAModelOnceAFragmentHasDiverged() {
    try (Pair pair = new Pair(0)) {
      pair.parameters[0] = Float.NaN;

      pair.mirror.prefetch(0, 1, 0);
      pair.runUntil(() -> pair.mirror.stepsAt(0, 1) == 0);

      assertThat(pair.mirror.isSuspect()).isTrue();
    }
  }

  @Test
  void shouldHaveARecordForEachSmallFrameOfALargeInbox() {
    int capacity = new ModelShape(124_000_000, 124_000_000).inboxCapacity();

    assertThat(FragmentQueue.slotsFor(capacity)).isGreaterThanOrEqualTo(capacity / 256);
  }

  /** Both sides of one shared model, whose sizes the seed draws. */
  private final class Pair implements AutoCloseable {
    final int inboxCapacity;
    final float[] parameters;

    /** The trainer's parameters once all moves have been applied. */
    final float[] expected;

    final SharedModel shared;
    final BufferTrainer trainer;
    ModelMirror mirror;

    private final int seed;
    private final RandomStream random;
    private final ModelShape shape;
    private final ParameterVector values;

    /** The moves that the trainer cannot see yet, and that die with the node. */
    private final float[] unposted;

    private final float[] copy;

    Pair(int seed) {
      this.seed = seed;
      random = RandomStream.named(seed, "mirror", 0);
      int mixed = seed % 4 == 3 ? BLOCK * draw(3) : 16 * draw(seed % 4 == 2 ? 4 : 1200);
      shape = new ModelShape(mixed, mixed + 16 * random.nextInt(2) * draw(300));
      // The last values of θ are padding, which the trainer does not have.
      parameters = new float[shape.length() - random.nextInt(16)];
      expected = new float[parameters.length];
      unposted = new float[parameters.length];
      copy = new float[parameters.length];
      values = ParameterVector.allocate(shape.blocks() * BLOCK);
      int block = Math.min(BLOCK, shape.length());
      inboxCapacity = block / 2 + draw(2 * block);
      shared =
          new SharedModel(
              new UnsafeBuffer(ByteBuffer.allocateDirect(SharedModel.HEADER_BYTES)),
              shape,
              TensorSpans.UNKNOWN,
              queue(inboxCapacity),
              queue(block + random.nextInt(2 * block)));
      trainer = new BufferTrainer(shared, FloatBuffer.wrap(parameters), () -> 0);
      startNode();
    }

    void act() {
      switch (random.nextInt(20)) {
        case 0, 1, 2 -> step();
        case 3, 4 -> serveSome(HeaderWord.INBOX_POSTED, HeaderWord.INBOX_DONE);
        case 5, 6 -> serveSome(HeaderWord.OUTBOX_POSTED, HeaderWord.OUTBOX_DONE);
        case 7, 8, 9 -> mirror.collect();
        case 10, 11 -> flush();
        case 12, 13, 14 -> {
          int offset = random.nextInt(shape.mixedLength());
          mirror.prefetch(offset, draw(shape.mixedLength() - offset), steps());
          if (random.nextInt(2) == 0) {
            flush();
          }
        }
        case 15, 16, 17, 18 -> {
          int end = Math.min(shape.mixedLength(), parameters.length);
          int offset = random.nextInt(end);
          move(offset, draw(Math.min(end - offset, inboxCapacity)));
        }
        default -> actRarely();
      }
    }

    private void actRarely() {
      switch (random.nextInt(6)) {
        case 0 -> mirror.beginSnapshot();
        case 1 -> snapshot();
        case 2 -> store();
        case 3 -> mirror.forget();
        case 4 -> mirror.cancelReads();
        default -> restartNode();
      }
    }

    /** Each block that has been read lacks at most the steps since that read, and nothing else. */
    void assertInvariant() {
      mirror.parameters().copyTo(0, copy, 0, copy.length);
      int end = Math.min(shape.mixedLength(), copy.length);
      for (int from = 0; from < end; from += BLOCK) {
        long read = mirror.stepsAt(from, 1);
        long age = steps() - read;
        for (int i = from; read != ModelMirror.UNREAD && i < Math.min(end, from + BLOCK); i++) {
          if (!(expected[i] - copy[i] >= 0 && expected[i] - copy[i] <= age)) {
            throw new AssertionError(
                "seed %d: θ[%d] is %s, %d steps ago, and should now be %s"
                    .formatted(seed, i, copy[i], age, expected[i]));
          }
        }
      }
    }

    void move(int offset, int count) {
      float[] move = new float[count];
      int phase = random.nextInt(7);
      for (int i = 0; i < count; i++) {
        move[i] = UNIT * ((i + phase) % 7 - 3);
      }
      values.copyFrom(0, move, 0, count);
      boolean fits = count <= mirror.room();
      assertThat(mirror.add(offset, new ParameterView().wrap(values, 0, count))).isEqualTo(fits);
      refusedMoves += fits ? 0 : 1;
      for (int i = 0; fits && i < count; i++) {
        expected[offset + i] += move[i];
        unposted[offset + i] += move[i];
      }
    }

    /** Takes a snapshot of a trainer that makes no steps. */
    void snapshot() {
      long ticket = mirror.beginSnapshot();
      runUntil(() -> mirror.hasSnapshot(ticket));

      float[] whole = Arrays.copyOf(expected, mirror.parameters().length());
      assertThat(Arrays.equals(mirror.parameters().toArray(), whole)).as("seed %d", seed).isTrue();
      assertThat(shared.get(HeaderWord.SNAPSHOT_WANTED)).isZero();
    }

    /** Hands the trainer another model, as after a join or a consensus. */
    private void store() {
      mirror.cancelReads();
      int phase = random.nextInt(100);
      for (int i = 0; i < expected.length; i++) {
        expected[i] = UNIT * ((i + phase) % 100);
      }
      values.fill(0);
      values.copyFrom(0, expected, 0, expected.length);
      for (int block = 0; block < shape.blocks(); block++) {
        mirror.mix(block, new ParameterView().wrap(values, block * BLOCK, BLOCK), 1);
      }
      runUntil(mirror::store);

      assertThat(Arrays.equals(parameters, expected)).as("seed %d", seed).isTrue();
    }

    void runUntil(BooleanSupplier isDone) {
      for (int round = 0; !isDone.getAsBoolean(); round++) {
        assertThat(round).as("rounds of seed %d", seed).isLessThan(1000);
        flush();
        serveSome(HeaderWord.OUTBOX_POSTED, HeaderWord.OUTBOX_DONE);
        serveSome(HeaderWord.INBOX_POSTED, HeaderWord.INBOX_DONE);
        mirror.collect();
      }
    }

    private void step() {
      for (int i = 0; i < parameters.length; i++) {
        parameters[i]++;
        expected[i]++;
      }
      shared.add(HeaderWord.STEPS, 1);
    }

    /** Stops the trainer after any record, as the node may see it from another thread. */
    private void serveSome(HeaderWord postedWord, HeaderWord doneWord) {
      long posted = shared.get(postedWord);
      long done = shared.get(doneWord);
      shared.set(postedWord, Math.min(posted, done + random.nextInt(3)));
      if (doneWord == HeaderWord.INBOX_DONE) {
        trainer.applyInbox();
      } else {
        trainer.serveOutbox();
        for (long record = done; record < shared.get(doneWord); record++) {
          splitReads += shared.outbox().offset(record) % BLOCK != 0 ? 1 : 0;
        }
      }
      shared.set(postedWord, posted);
    }

    private void flush() {
      mirror.flush();
      Arrays.fill(unposted, 0);
    }

    private void restartNode() {
      for (int i = 0; i < expected.length; i++) {
        expected[i] -= unposted[i];
      }
      Arrays.fill(unposted, 0);
      mirror.close();
      startNode();
    }

    private void startNode() {
      DivergenceSettings bounds =
          DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.STAY_OUT);
      mirror = new ModelMirror(shared, new DivergenceGuard(bounds));
    }

    private FragmentQueue queue(int capacity) {
      int slots = 2 + random.nextInt(12);
      return new FragmentQueue(
          new UnsafeBuffer(ByteBuffer.allocate(slots * FragmentQueue.RECORD_BYTES)),
          ParameterVector.allocate(capacity));
    }

    private long steps() {
      return shared.get(HeaderWord.STEPS);
    }

    private int draw(int most) {
      return 1 + random.nextInt(most);
    }

    @Override
    public void close() {
      mirror.close();
      values.close();
      shared.inbox().values().close();
      shared.outbox().values().close();
    }
  }
}

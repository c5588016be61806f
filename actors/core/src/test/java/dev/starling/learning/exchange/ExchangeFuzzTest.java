package dev.starling.learning.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.Learner;
import dev.starling.learning.QuadraticTask;
import dev.starling.learning.RecordedEffects;
import dev.starling.learning.exchange.FakeMachines.Member;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceQuantizer;
import dev.starling.random.RandomStream;
import dev.starling.topology.Topology;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.UnsafeApi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Frames of the paired exchange in which each field is wrong at times. */
class ExchangeFuzzTest {
  private static final int FRAMES = 4000;
  private static final int MAX_VALUES = 6;
  private static final List<FrameKind> BETWEEN_MACHINES =
      List.of(
          FrameKind.EXCHANGE_VERSIONS,
          FrameKind.EXCHANGE_PARAMETERS,
          FrameKind.REPLY_VERSIONS,
          FrameKind.REPLY_MOVE);
  private static final List<FrameKind> MOVES = List.of(FrameKind.MOVE, FrameKind.MOVE_VERSIONS);
  private static final long[] EXTREMES = {
    -1, 0, 1, 1000, Integer.MIN_VALUE, Integer.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE
  };
  private static final double[] BAD_NUMBERS = {
    -1, 0, 2, 1e30, Double.NaN, Double.POSITIVE_INFINITY
  };

  private final ParameterVector values = ParameterVector.allocate(MAX_VALUES);
  private final ParameterVector words = ParameterVector.allocate(MAX_VALUES + 2);
  private final SliceQuantizer quantizer = new SliceQuantizer();
  private final RecordedEffects effects = new RecordedEffects();
  private RandomStream random;

  static LongStream seeds() {
    return LongStream.range(0, 12);
  }

  @AfterEach
  void freeMemory() {
    values.close();
    words.close();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldKeepAllModelsFiniteAndGoOnExchanging(long seed) {
    random = RandomStream.named(seed, "fuzz", 0);
    try (FakeMachines machines = new FakeMachines(seed)) {
      machines.exchange(2);
      Member target = machines.delegate(0);

      for (int i = 0; i < FRAMES; i++) {
        ExchangeFrame frame =
            frame(BETWEEN_MACHINES, target.id, machines.members.size(), machines.parameters);
        machines.inject(target, frame);
        if (i % 20 == 0) {
          machines.tick();
        }
      }
      machines.exchange(2);

      assertThat(target.counters().get(LearnerCounter.FRAMES_MALFORMED)).isPositive();
      assertThat(machines.distanceFrom(machines.mean())).as("%s", machines).isFinite();
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldApplyOnlySaneMovesToALearner(long seed) {
    random = RandomStream.named(seed, "fuzz", 1);
    try (QuadraticTask task = new QuadraticTask(1, 1, MAX_VALUES);
        Learner learner = started(task, seed)) {
      for (int i = 0; i < FRAMES; i++) {
        long refused = learner.counters().framesRefused();
        float[] before = learner.parameters().toArray();

        learner.onFrame(frame(MOVES, 0, 3, MAX_VALUES), i, effects);

        if (learner.counters().framesRefused() > refused) {
          assertThat(learner.parameters().toArray()).as("seed %d", seed).isEqualTo(before);
        }
      }
      learner.onStep(FRAMES, effects);

      assertThat(learner.versions().own()).as("seed %d", seed).isEqualTo(1);
      assertThat(learner.counters().get(LearnerCounter.FRAMES_MIXED)).isPositive();
      assertThat(learner.counters().get(LearnerCounter.FRAMES_INSANE)).isPositive();
      assertThat(learner.counters().get(LearnerCounter.QUARANTINES)).isZero();
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldLetALearnerRefuseTheFramesBetweenMachines(long seed) {
    random = RandomStream.named(seed, "fuzz", 2);
    try (QuadraticTask task = new QuadraticTask(1, 1, MAX_VALUES);
        Learner learner = started(task, seed)) {
      for (int i = 0; i < FRAMES; i++) {
        learner.onFrame(frame(BETWEEN_MACHINES, 0, 3, MAX_VALUES), i, effects);
      }

      assertThat(learner.parameters().toArray()).as("seed %d", seed).containsOnly(0);
      assertThat(learner.counters().framesRefused()).as("seed %d", seed).isEqualTo(FRAMES);
    }
  }

  private Learner started(QuadraticTask task, long seed) {
    Learner learner =
        new Learner(0, LearnerSettings.defaults(), task, Topology.complete(3), seed, 0);
    learner.start(0, effects);
    return learner;
  }

  private ExchangeFrame frame(List<FrameKind> kinds, int target, int learners, int parameters) {
    FrameKind kind = kinds.get(random.nextInt(kinds.size()));
    int source = (int) spoilt(random.nextInt(Math.min(3, learners)));
    ExchangeFrame frame =
        new ExchangeFrame()
            .aim(source, target, spoilt(2 + random.nextInt(2)), spoilt(1), spoiltNumber(0.1));
    if (kind.payload() == FrameKind.Payload.VERSIONS) {
      long[] versions = new long[2 * learners + 2];
      versions[random.nextInt(learners)] = spoilt(0);
      int first = isSpoilt() ? random.nextInt(learners + 2) - 1 : 0;
      return frame.carry(
          kind, versions, first, isSpoilt() ? random.nextInt(learners + 2) : learners);
    }
    int count = 1 + random.nextInt(Math.min(parameters + 1, MAX_VALUES));
    values.fill((float) random.nextGaussian());
    values.set(random.nextInt(count), (float) spoiltNumber(0.5));
    int offset = (int) spoilt((long) random.nextInt(2) * random.nextInt(parameters));
    ParameterView payload =
        kind == FrameKind.MOVE ? new ParameterView().wrap(values, 0, count) : encoded(count);
    return frame.carry(kind, offset, payload);
  }

  private ParameterView encoded(int count) {
    int bits = SliceQuantizer.DIFFERENCE_BITS << random.nextInt(4);
    int length = SliceQuantizer.words(count, bits);
    ParameterView view = new ParameterView().wrap(words, 0, length);
    quantizer.encode(values, 0, count, bits, view);
    if (isSpoilt()) {
      long address = view.address() + (long) Integer.BYTES * random.nextInt(length);
      UnsafeApi.putInt(address, (int) random.nextLong());
    }
    return isSpoilt() ? view.wrap(words, 0, 1 + random.nextInt(words.length())) : view;
  }

  private long spoilt(long valid) {
    return isSpoilt() ? EXTREMES[random.nextInt(EXTREMES.length)] : valid;
  }

  private double spoiltNumber(double valid) {
    return isSpoilt() ? BAD_NUMBERS[random.nextInt(BAD_NUMBERS.length)] : valid;
  }

  private boolean isSpoilt() {
    return random.nextInt(8) == 0;
  }
}

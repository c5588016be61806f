package dev.starling.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.frames.FrameReceiver;
import dev.starling.cluster.frames.FrameSender;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.InboxReader;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.learning.message.LearnerCounter;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A push over a real stream, from parameters that the trainer swaps after the sender's check. */
@Timeout(120)
class OverwrittenFrameTest {
  private static final NanoClock CLOCK = SystemNanoClock.INSTANCE;

  private final AtomicReference<Throwable> fault = new AtomicReference<>();
  private final Side from = new Side();
  private final Side to = new Side();

  @ParameterizedTest(name = "{0} bits")
  @ValueSource(ints = {8, 32})
  void shouldDiscardTheFrameAndSendItsSliceAgain(int bits, @TempDir Path folder) {
    to.learner.claim(1, 0);
    to.learner.mixPushes();
    Directory directory = new Directory();
    directory.publish(new int[2]);
    EmbeddedDriver driver = EmbeddedDriver.launch(folder, "frames", 1, fault::set);
    Route route = Route.local("node", "127.0.0.1", 1001, 1);
    try (DataPlane plane =
        new DataPlane(driver, route, DataPlane.DEFAULT_UDP_MTU_BYTES, CLOCK, fault::set)) {
      LaneLog log = new LaneLog();
      FrameReceiver receiver = new FrameReceiver(plane, 0, CLOCK, log);
      receiver.listenTo(new MemberLinks(to.learner, 1, RunSecret.NONE));
      MemberLinks links = new MemberLinks(from.learner, 1, RunSecret.NONE);
      FrameSender sender = new FrameSender(from.learner, plane, directory, 0, links, log, CLOCK);
      await(plane, () -> plane.streamTo(0, 1, 0).isConnected());
      from.learner.beginPush();
      sender.push(1, bits);

      from.set(1_000);
      AtomicInteger discarded = new AtomicInteger();
      BooleanSupplier never = () -> discarded.incrementAndGet() < 0;
      await(plane, () -> sender.advance(Long.MAX_VALUE, never) == 0 && discarded.get() > 0);
      from.set(3);
      await(
          plane,
          () -> {
            sender.advance();
            receiver.poll();
            to.learner.poll();
            return to.learner.counters().get(LearnerCounter.MESSAGES_RECEIVED) == 1;
          });
      receiver.listenTo(null);
    }

    to.reader.apply();
    for (float value : to.parameters) {
      assertThat(value).isBetween(1.98f, 2.02f);
    }
  }

  /** A trainer's parameters, all 1 at first, and its node's learner. */
  private static final class Side {
    final float[] parameters = new float[5_000];
    final SharedModel shared = SharedModel.allocate(TensorLayout.ofVector(parameters.length));
    final InboxReader reader = new InboxReader(shared, FloatBuffer.wrap(parameters));
    final ExternalLearner learner = new ExternalLearner(shared);

    Side() {
      set(1);
    }

    void set(float value) {
      Arrays.fill(parameters, value);
      reader.publish();
    }
  }

  private void await(DataPlane plane, BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      assertThat(fault.get()).isNull();
      assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
      plane.runDriver(0);
    }
  }
}

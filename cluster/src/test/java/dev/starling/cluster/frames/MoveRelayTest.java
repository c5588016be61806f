package dev.starling.cluster.frames;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.message.FrameKind;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.wire.FrameFault;
import dev.starling.wire.FrameFlyweight;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MoveRelayTest {
  private static final long RUN = 7;

  /** Several frames of a stream. */
  private static final int VALUES = 50_000;

  private final FrameFlyweight received = new FrameFlyweight();
  private long values;

  @Test
  void shouldDeliverEveryValueOnceAndInOrderAfterBackPressure() {
    List<Throwable> faults = new CopyOnWriteArrayList<>();
    try (EmbeddedDriver driver =
            EmbeddedDriver.launch(EmbeddedDriver.defaultParent(), "relay", 1, faults::add);
        DataPlane plane =
            new DataPlane(
                driver,
                Route.local("relay", "127.0.0.1", 1001, 1),
                DataPlane.DEFAULT_UDP_MTU_BYTES,
                () -> 0,
                faults::add);
        ParameterVector move = ParameterVector.allocate(VALUES)) {
      while (!plane.isConnected()) {
        plane.runDriver(0);
      }
      for (int i = 0; i < VALUES; i++) {
        move.set(i, i);
      }
      MoveRelay relay =
          new MoveRelay(1, learner -> plane.streamTo(0, learner, 0), RUN, new LaneLog());
      ParameterView view = new ParameterView().wrap(move, 0, VALUES);
      plane.gates().enter(0);
      try {
        long moves = 0;
        for (int queued = 0; queued < 3; queued += relay.hasBacklog() ? 1 : 0) {
          relay.forward(
              new ExchangeFrame().aim(2, 0, moves++, 0, 1).carry(FrameKind.MOVE, 0, view));
        }
        while (values < moves * VALUES) {
          relay.flush();
          plane.runDriver(0);
          plane.pollIpc(0, (buffer, offset, length, header) -> check(buffer, offset, length), 1);
          assertThat(faults).isEmpty();
        }
      } finally {
        plane.gates().leave(0);
      }
      assertThat(relay.hasBacklog()).isFalse();
    }
  }

  private void check(DirectBuffer buffer, int offset, int length) {
    assertThat(received.wrap(buffer, offset, length, 0, RUN)).isEqualTo(FrameFault.NONE);
    assertThat(received.target()).isEqualTo(1);
    assertThat(received.pushSequence() * VALUES + received.offset()).isEqualTo(values);
    assertThat(received.parameters().get(0)).isEqualTo((float) received.offset());
    values += received.length();
  }
}

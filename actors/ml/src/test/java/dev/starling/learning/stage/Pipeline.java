package dev.starling.learning.stage;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.PeerMessage;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.model.NetworkStage;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/** All stages of one model, whose turns and messages come in an order that a seed draws. */
final class Pipeline implements AutoCloseable {
  static final int FEATURES = 6;
  static final int CLASSES = 3;
  static final int ROWS = 4;
  static final float STEP = 0.05f;

  final MicroBatchScheduler[] stages;
  final ParameterVector[] thetas;
  final List<Double> losses = new ArrayList<>();
  private final RandomStream random;
  private final List<List<Sent>> links = new ArrayList<>();
  private long now;

  Pipeline(int count, Model model, long seed) {
    random = RandomStream.named(seed, "schedule", 0);
    stages = new MicroBatchScheduler[count];
    thetas = new ParameterVector[count];
    for (int i = 0; i < count; i++) {
      NetworkStage network =
          Models.stage(model, Models.cut(model, count, List.of()), i, ROWS, null);
      thetas[i] = ParameterVector.allocate(network.parameters());
      network.initialise(thetas[i], RandomStream.named(seed, "init", 0));
      RandomStream data = RandomStream.named(seed, "data", 0);
      stages[i] =
          new MicroBatchScheduler(
              new StagePlace(i, count),
              new SameBits(network),
              inputs -> fill(inputs, data),
              ROWS,
              0);
      links.add(new ArrayList<>());
      links.add(new ArrayList<>());
    }
  }

  /** Samples whose class is that of their largest feature among the first three. */
  static void fill(ParameterVector inputs, RandomStream data) {
    for (int row = 0; row < ROWS; row++) {
      int best = 0;
      for (int i = 0; i < FEATURES; i++) {
        float value = (float) (2 * data.nextDouble() - 1);
        inputs.set(row * FEATURES + i, value);
        if (i < CLASSES && value > inputs.get(row * FEATURES + best)) {
          best = i;
        }
      }
      inputs.set(ROWS * FEATURES + row, best);
    }
  }

  /** One thing happens somewhere. */
  void turn() {
    now++;
    int drawn = (int) (random.nextDouble() * stages.length);
    if (random.nextDouble() < 0.5) {
      deliver(links.get((int) (random.nextDouble() * links.size())));
    } else if (stages[drawn].canGoBack()) {
      step(drawn);
    } else if (stages[drawn].canGoForward()) {
      stages[drawn].goForward(thetas[drawn], now);
      send(drawn);
    }
  }

  private void step(int stage) {
    double loss = stages[stage].goBack(thetas[stage]);
    stages[stage].beforeChange(thetas[stage]);
    Kernels.axpy(-STEP, stages[stage].gradient(), thetas[stage]);
    stages[stage].onUpdated();
    if (stage == stages.length - 1) {
      losses.add(loss);
    }
    send(stage);
  }

  private void send(int stage) {
    PeerMessage peerMessage = new PeerMessage();
    while (stages[stage].fill(peerMessage)) {
      boolean isForward = peerMessage.parametersKind() == FrameKind.PASS;
      float[] numbers = new float[peerMessage.endParameter()];
      peerMessage.parameters().copyTo(0, numbers, 0, numbers.length);
      links
          .get(2 * stage + (isForward ? 0 : 1))
          .add(
              new Sent(
                  stage,
                  peerMessage.target(),
                  peerMessage.parametersKind(),
                  peerMessage.sequence(),
                  numbers));
      stages[stage].onSent(false);
    }
  }

  private void deliver(List<Sent> link) {
    if (!link.isEmpty()) {
      Sent sent = link.remove(0);
      try (ParameterVector numbers = ParameterVector.allocate(sent.numbers().length)) {
        numbers.copyFrom(sent.numbers());
        int half = sent.numbers().length / 2;
        stages[sent.target()].receive(new Frame(sent, 0, half, numbers), now);
        stages[sent.target()].receive(
            new Frame(sent, half, sent.numbers().length - half, numbers), now);
      }
    }
  }

  @Override
  public void close() {
    for (int i = 0; i < stages.length; i++) {
      stages[i].close();
      thetas[i].close();
    }
  }

  private record Sent(int source, int target, FrameKind kind, long number, float[] numbers) {}

  private record Frame(Sent sent, int offset, int length, ParameterVector all)
      implements FrameView {
    @Override
    public int session() {
      return 1;
    }

    @Override
    public FrameKind kind() {
      return sent.kind();
    }

    @Override
    public int source() {
      return sent.source();
    }

    @Override
    public int target() {
      return sent.target();
    }

    @Override
    public long pushSequence() {
      return sent.number();
    }

    @Override
    public long sourceVersion() {
      return 0;
    }

    @Override
    public double capacityIntegral() {
      return 0;
    }

    @Override
    public boolean carriesVersions() {
      return false;
    }

    @Override
    public long version(int index) {
      throw new IllegalStateException("no versions");
    }

    @Override
    public ParameterView parameters() {
      return new ParameterView().wrap(all, offset, length);
    }
  }
}

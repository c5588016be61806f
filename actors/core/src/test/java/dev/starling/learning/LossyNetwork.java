package dev.starling.learning;

import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.topology.Topology;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Learners in virtual time whose frames are lost, doubled, and delayed at random, so that they
 * overtake each other; how much of that there is the seed decides, too.
 */
public final class LossyNetwork implements AutoCloseable {
  public static final long SECOND = 1_000_000_000L;

  /** Each frame draws its own length, as over TCP, so a repeated message is cut differently. */
  private static final int MAX_FRAME_LENGTH = 7;

  public final Learner[] learners;

  private final long seed;
  private final Supplier<SharedParts> parts;
  private final Topology topology;
  private final LearnerSettings settings;
  private final IntFunction<? extends LocalTask> tasks;
  private final Slot[] slots;
  private final RandomStream random;
  private final double loss;
  private final double doubling;
  private final ParameterVector memory;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atNs).thenComparingLong(Event::number));
  private boolean isHealed;
  private boolean isAtRest;
  private int inFlight;
  private long nowNs;
  private long eventCount;

  public LossyNetwork(
      long seed,
      Topology topology,
      LearnerSettings settings,
      IntFunction<? extends LocalTask> tasks,
      Supplier<SharedParts> parts) {
    this.parts = parts;
    this.seed = seed;
    this.topology = topology;
    this.settings = settings;
    this.tasks = tasks;
    random = RandomStream.named(seed, "chaos", 0);
    loss = 0.4 * random.nextDouble();
    doubling = 0.3 * random.nextDouble();
    learners = new Learner[topology.size()];
    slots = new Slot[learners.length];
    for (int i = 0; i < learners.length; i++) {
      learners[i] = new Learner(i, settings, tasks.apply(i), topology, seed, 0, parts.get());
      slots[i] = new Slot(i);
    }
    memory = ParameterVector.allocate(learners[0].parameters().length());
    for (int i = 0; i < learners.length; i++) {
      learners[i].start(0, slots[i]);
    }
  }

  /** From now on nothing is lost, doubled or late. */
  public void heal() {
    isHealed = true;
  }

  /** From now on nobody trains. */
  public void endTraining() {
    isAtRest = true;
  }

  public void runUntil(long untilNs) {
    while (!events.isEmpty() && events.peek().atNs() <= untilNs) {
      runNext();
    }
    nowNs = untilNs;
  }

  public void runNext() {
    Event event = events.poll();
    nowNs = event.atNs();
    event.action().run();
  }

  public long nowNs() {
    return nowNs;
  }

  /** Frames on their way. */
  public int inFlight() {
    return inFlight;
  }

  /** Tells one learner who is there. */
  public void tell(int learner, BitSet live) {
    learners[learner].onPeersChanged(live, nowNs, slots[learner]);
  }

  /** A learner that has stopped comes back without its model. */
  public void replace(int learner, BitSet live) {
    learners[learner].close();
    slots[learner] = new Slot(learner);
    learners[learner] =
        new Learner(learner, settings, tasks.apply(learner), topology, seed, 1, parts.get());
    tell(learner, live);
    learners[learner].awaitModel(0, nowNs, nowNs, slots[learner]);
  }

  /** Lets something happen in so much time. */
  public void after(long delayNs, Runnable action) {
    events.add(new Event(nowNs + delayNs, eventCount++, action));
  }

  /** Mostly some milliseconds, now and then seconds; a fixed one once healed. */
  private long delayNs() {
    if (isHealed) {
      return SECOND / 1000;
    }
    return (long) ((random.nextInt(8) == 0 ? SECOND : SECOND / 50) * random.nextExponential());
  }

  @Override
  public void close() {
    for (Learner learner : learners) {
      learner.close();
    }
    memory.close();
  }

  /** What hosts one learner. */
  private final class Slot implements LearnerEffects {
    private final int id;
    private final long[] wakeNumber = new long[Wake.values().length];

    Slot(int id) {
      this.id = id;
    }

    @Override
    public void push(int peer) {
      throw new AssertionError("this network carries messages only");
    }

    @Override
    public void send(PeerMessage message) {
      List<FrameCopy> copies = new ArrayList<>();
      TestFrames.of(
          message,
          id,
          () -> 1 + random.nextInt(MAX_FRAME_LENGTH),
          new TestFrame(),
          frame -> copies.add(new FrameCopy(frame)));
      for (FrameCopy copy : copies) {
        if (isHealed || random.nextDouble() >= loss) {
          dispatch(message.target(), copy);
        }
        if (!isHealed && random.nextDouble() < doubling) {
          dispatch(message.target(), copy);
        }
      }
      Offer outcome = !isHealed && random.nextInt(20) == 0 ? Offer.ABANDONED : Offer.SENT;
      after(delayNs() / 10, () -> end(outcome));
    }

    /** Whether this is where the learner is, and not where it was. */
    private boolean isTaken() {
      return slots[id] == this;
    }

    private void dispatch(int target, FrameCopy copy) {
      inFlight++;
      after(delayNs(), () -> arrive(target, copy));
    }

    private void end(Offer outcome) {
      if (isTaken()) {
        learners[id].onPushSent(outcome, nowNs, this);
      }
    }

    private void arrive(int target, FrameCopy copy) {
      inFlight--;
      learners[target].onFrame(copy.in(memory), nowNs, slots[target]);
    }

    @Override
    public void wakeAt(Wake kind, long deadlineNs) {
      long number = ++wakeNumber[kind.ordinal()];
      after(
          Math.max(0, deadlineNs - nowNs),
          () -> {
            if (isTaken() && number == wakeNumber[kind.ordinal()]) {
              wake(kind);
            }
          });
    }

    private void wake(Wake kind) {
      if (kind == Wake.GOSSIP) {
        learners[id].onGossipTick(nowNs, this);
      } else if (!isAtRest) {
        learners[id].onStep(nowNs, this);
      }
    }

    @Override
    public void record(Measure measure, double value) {
      // Not what is tested.
    }

    @Override
    public void quarantined(String reason) {
      throw new AssertionError("seed " + seed + ": " + reason);
    }
  }

  private record Event(long atNs, long number, Runnable action) {}
}

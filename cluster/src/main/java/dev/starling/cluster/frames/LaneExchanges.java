package dev.starling.cluster.frames;

import dev.starling.cluster.aeron.SendStream;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.gossiprate.Placement;
import dev.starling.learning.ExchangedLearner;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.exchange.Delegates;
import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.exchange.ExchangeHost;
import dev.starling.learning.exchange.MachineExchange;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.RelayedFrame;
import dev.starling.learning.push.LagSampler;
import dev.starling.measure.LaneCounter;
import dev.starling.random.RandomStream;
import dev.starling.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.agrona.concurrent.NanoClock;

/**
 * Hosts the {@link MachineExchange}s of one lane. The machine's delegate has one, and so has any
 * other learner that receives a request, because nodes learn of a new placement at different times.
 * Each move goes directly to the learners of this lane, and through a {@link MoveRelay} to every
 * other lane of the machine.
 *
 * <p>Exchanges run on the machine's time, like the links and the node's controller. Used by the
 * lane's thread.
 */
public final class LaneExchanges implements FrameRun.Exchanges, AutoCloseable {
  private final FrameRun run;
  private final IntFunction<Learner> learners;
  private final IntFunction<SendStream> streams;
  private final LaneLog log;
  private final NanoClock clock;
  private final NanoClock laneClock;
  private final long seed;
  private final ExchangeSender sender;
  private final RelayedFrame relayed = new RelayedFrame();
  private final List<Endpoint> endpoints = new ArrayList<>();
  private List<MoveRelay> relays = List.of();

  /** The learners of this lane, as of the latest placement. */
  private int[] hosted = {};

  /** Null until the placement is known. */
  private Delegates delegates;

  private boolean isDelegateOnNode;

  /**
   * @param learners returns a learner of this lane by its id, or null if it is not here
   * @param streams returns the stream to a learner, or null if there is none
   * @param clock the machine's time
   * @param laneClock the learners' time
   */
  public LaneExchanges(
      FrameRun run,
      IntFunction<Learner> learners,
      IntFunction<SendStream> streams,
      LaneLog log,
      NanoClock clock,
      NanoClock laneClock,
      long seed) {
    this.run = run;
    this.learners = learners;
    this.streams = streams;
    this.log = log;
    this.clock = clock;
    this.laneClock = laneClock;
    this.seed = seed;
    sender = new ExchangeSender(streams, run, log, clock);
  }

  /**
   * Applies a change of the placement, of the live learners, or of this lane's learners.
   *
   * @param hosted the learners of this lane
   * @param otherLanes one live learner of each other lane of this machine
   * @param isDelegateOnNode whether this node hosts the machine's delegate
   */
  public void place(Delegates delegates, int[] hosted, int[] otherLanes, boolean isDelegateOnNode) {
    this.isDelegateOnNode = isDelegateOnNode;
    this.delegates = delegates;
    this.hosted = hosted.clone();
    List<MoveRelay> before = relays;
    relays = new ArrayList<>();
    for (int target : otherLanes) {
      relays.add(
          before.stream()
              .filter(relay -> relay.target() == target)
              .findAny()
              .orElseGet(() -> new MoveRelay(target, streams, run.key(), log)));
    }
    follow();
  }

  /** Applies the current choice of the node's controller. */
  public void follow() {
    if (delegates == null) {
      return;
    }
    for (int id : hosted) {
      if (delegates.rankOf(id) >= 0 && delegates.count() > 1) {
        endpointOf(id);
      }
    }
    for (int i = 0; i < endpoints.size(); i++) {
      endpoints.get(i).follow();
    }
  }

  /** Sends what is due, and returns the work count. */
  public int poll() {
    int work = 0;
    for (int i = 0; i < relays.size(); i++) {
      work += relays.get(i).flush() ? 1 : 0;
    }
    for (int i = endpoints.size() - 1; i >= 0; i--) {
      Endpoint endpoint = endpoints.get(i);
      if (hasEnded(endpoint.learner)) {
        endpoints.remove(i).exchange.close();
      } else {
        work += endpoint.exchange.poll(clock.nanoTime());
      }
    }
    return work;
  }

  @Override
  public void onRelayed(FrameView frame) {
    fanOut(frame, Placement.NOWHERE);
  }

  @Override
  public void onFrame(FrameView frame) {
    Endpoint endpoint = endpointOf(frame.target());
    if (endpoint != null) {
      endpoint.exchange.onFrame(frame, clock.nanoTime());
    } else {
      // A stopped learner counts the frame.
      run.takerOf(frame.target()).onFrame(frame, laneClock.nanoTime());
    }
  }

  /**
   * Hands a move, or its versions, to every learner of this lane.
   *
   * @param delegate the learner that exchanged, whose message has been counted by its sender
   */
  private void fanOut(FrameView frame, int delegate) {
    for (int id : hosted) {
      FrameRun.Taker taker = run.takerOf(id);
      if (taker != null) {
        if (frame.carriesVersions() && !isDelegateOnNode) {
          // This node's controller has no other measure of the staleness between machines.
          LagSampler.sample(frame, taker.learner().versions(), true, run.link().measured());
        }
        if (frame.carriesVersions() && frame.offset() == 0 && id != delegate) {
          log.add(LaneCounter.PUSHES_FANNED_OUT, 1);
          run.links().onSent(frame.source(), id);
        }
        taker.onFrame(relayed.wrap(frame, id), laneClock.nanoTime());
      }
    }
  }

  @Override
  public void close() {
    endpoints.forEach(endpoint -> endpoint.exchange.close());
    endpoints.clear();
  }

  /** Returns null if the learner is not here, or has stopped. */
  @SuppressWarnings("ReferenceEquality") // A learner that rejoins is a new object.
  private Endpoint endpointOf(int id) {
    Learner learner = learners.apply(id);
    if (learner == null || hasEnded(learner)) {
      return null;
    }
    for (int i = 0; i < endpoints.size(); i++) {
      if (endpoints.get(i).learner == learner) {
        return endpoints.get(i);
      }
    }
    Endpoint endpoint = new Endpoint(learner);
    endpoints.add(endpoint);
    endpoint.follow();
    return endpoint;
  }

  private static boolean hasEnded(Learner learner) {
    return learner.state() == LearnerState.STOPPED || learner.state() == LearnerState.CLOSED;
  }

  /** The host of one learner's exchange. */
  private final class Endpoint implements ExchangeHost {
    private final Learner learner;
    private final MachineExchange exchange;

    Endpoint(Learner learner) {
      this.learner = learner;
      long incarnation = Version.incarnation(learner.versions().own());
      exchange =
          new MachineExchange(
              new ExchangedLearner(learner, laneClock),
              this,
              run.link().measured(),
              RandomStream.named(seed, "exchange", incarnation << Integer.SIZE | learner.id()));
    }

    void follow() {
      if (delegates != null) {
        exchange.follow(delegates, run.link().choice(), clock.nanoTime());
      }
    }

    /** Sends nothing while a backlog exists, which thus holds about one model at most. */
    @Override
    public int maxPayloadBytes(int peer) {
      for (int i = 0; i < relays.size(); i++) {
        if (relays.get(i).hasBacklog()) {
          return FULL;
        }
      }
      return sender.maxPayloadBytes(peer);
    }

    @Override
    public boolean send(ExchangeFrame frame) {
      return sender.send(frame);
    }

    @Override
    public void onSent(int peer) {
      log.add(LaneCounter.PUSHES_REMOTE, 1);
      run.links().onSent(learner.id(), peer);
    }

    @Override
    public void deliver(ExchangeFrame frame) {
      for (int i = 0; i < relays.size(); i++) {
        relays.get(i).forward(frame);
      }
      fanOut(frame, learner.id());
    }

    @Override
    public void deliverToOwn(ExchangeFrame frame) {
      run.takerOf(learner.id()).onFrame(frame, laneClock.nanoTime());
    }

    @Override
    public long cpuNs() {
      return clock.nanoTime();
    }
  }
}

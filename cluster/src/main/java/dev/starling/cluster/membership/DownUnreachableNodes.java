package dev.starling.cluster.membership;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.DowningProvider;
import akka.cluster.Member;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeName;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * A downing provider that downs every node that stays unreachable for a while, without a quorum:
 * after a network partition, each side continues alone. Akka instantiates it by class name.
 */
public final class DownUnreachableNodes extends DowningProvider {
  private static final Duration STABLE_AFTER = Duration.ofSeconds(7);
  private static final FiniteDuration MARGIN = FiniteDuration.create(1, "s");

  /** Called by Akka. */
  public DownUnreachableNodes(ActorSystem system) {
    LoggerFactory.getLogger(DownUnreachableNodes.class)
        .debug("{} downs nodes that are unreachable for {}", system.name(), STABLE_AFTER);
  }

  @Override
  public FiniteDuration downRemovalMargin() {
    return MARGIN;
  }

  @Override
  public Option<Props> downingActorProps() {
    return Option.apply(Props.create(Downing.class, Downing::new));
  }

  /** Runs a timer for each unreachable node, and downs the node when it expires. */
  private static final class Downing extends AbstractActorWithTimers {
    private static final Logger LOG = LoggerFactory.getLogger(DownUnreachableNodes.class);

    private final Cluster cluster = Cluster.get(getContext().getSystem());

    private record Due(Member node) {}

    @Override
    public void preStart() {
      cluster.subscribe(
          getSelf(),
          ClusterEvent.initialStateAsEvents(),
          ClusterEvent.ReachabilityEvent.class,
          ClusterEvent.MemberRemoved.class);
    }

    @Override
    public void postStop() {
      cluster.unsubscribe(getSelf());
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(ClusterEvent.UnreachableMember.class, event -> startTimer(event.member()))
          .match(
              ClusterEvent.ReachableMember.class,
              event -> getTimers().cancel(event.member().address()))
          .match(
              ClusterEvent.MemberRemoved.class,
              event -> getTimers().cancel(event.member().address()))
          .match(Due.class, due -> giveUp(due.node()))
          .build();
    }

    private void startTimer(Member node) {
      getTimers().startSingleTimer(node.address(), new Due(node), STABLE_AFTER);
    }

    private void giveUp(Member node) {
      String address = NodeAddress.text(node.address());
      LOG.warn(
          "continuing without node {}, which is unreachable",
          NodeName.withAddress(NodeName.of(node), address));
      cluster.down(node.address());
    }
  }
}

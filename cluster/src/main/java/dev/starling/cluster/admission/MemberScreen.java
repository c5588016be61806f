package dev.starling.cluster.admission;

import akka.actor.Address;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.Subscribe;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.Subject;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.policy.AuditLog;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A site's actor that reads the certificate of each new member in a TLS handshake, and removes a
 * member whose certificate is not a site's. Such a member would block runs or become their
 * coordinator. Confidentiality does not depend on this actor: frame keys and models are encrypted
 * to admitted peers, whoever else is a member.
 *
 * <p>A site that the policy does not list as a peer stays a member, because other sites may train
 * with it.
 */
public final class MemberScreen {
  private static final Logger LOG = LoggerFactory.getLogger(MemberScreen.class);
  private static final int PROBE_MS = 10_000;

  /** The actor blocks during a handshake. */
  public static final DispatcherSelector DISPATCHER = DispatcherSelector.blocking();

  private final Cluster cluster;
  private final TlsSettings tls;
  private final AuditLog audit;

  private MemberScreen(Cluster cluster, TlsSettings tls, AuditLog audit) {
    this.cluster = cluster;
    this.tls = tls;
    this.audit = audit;
  }

  /** Creates the actor; spawn it on {@link #DISPATCHER}. */
  public static Behavior<ClusterEvent.MemberUp> create(TlsSettings tls, AuditLog audit) {
    return Behaviors.setup(
        context -> {
          Cluster cluster = Cluster.get(context.getSystem());
          cluster
              .subscriptions()
              .tell(Subscribe.create(context.getSelf(), ClusterEvent.MemberUp.class));
          MemberScreen screen = new MemberScreen(cluster, tls, audit);
          return Behaviors.receiveMessage(up -> screen.onUp(up.member()));
        });
  }

  private Behavior<ClusterEvent.MemberUp> onUp(Member member) {
    if (!member.address().equals(cluster.selfMember().address())) {
      screen(member.address());
    }
    return Behaviors.same();
  }

  private void screen(Address member) {
    String address = NodeAddress.text(member);
    Optional<Subject> subject;
    try {
      subject = Subject.of(JoinProbe.certificateAt(HostPort.parse(address, 0), tls, PROBE_MS));
    } catch (NodeException silent) {
      // Removing a member that does not answer is the job of the failure detector.
      LOG.warn("cannot read the certificate of node {}: {}", address, silent.getMessage());
      return;
    }
    if (subject.filter(found -> found.role() == Role.SITE).isEmpty()) {
      RefusedException refusal =
          new RefusedException(
              Rule.PEERS, "node " + address + " joined without the certificate of a site");
      LOG.warn("{}", refusal.getMessage());
      cluster.manager().tell(new Down(member));
      audit.refused("", subject.map(Subject::name).orElse(""), refusal);
    }
  }
}

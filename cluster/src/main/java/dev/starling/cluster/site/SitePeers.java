package dev.starling.cluster.site;

import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.admission.SiteGate;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.data.ShareableText;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;

/** Fetches tickets and final models from the other members of a site's cluster. Blocks. */
final class SitePeers {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long RETRY_MS = 200;
  private static final long TICKET_MS = 5_000;

  /** The wait for a ticket while a member is silent, which may be the only one that has it. */
  private static final long SILENT_TICKET_MS = 90_000;

  private static final long MIX_MS = 30_000;

  private final Cluster cluster;
  private final SiteCalls calls;
  private final SiteGate gate;

  SitePeers(ActorSystem<?> system, SiteCalls calls, SiteGate gate) {
    cluster = Cluster.get(system);
    this.calls = calls;
    this.gate = gate;
  }

  String ownAddress() {
    return NodeAddress.text(cluster.selfMember().address());
  }

  /** Returns the addresses of the other reachable members. A site calls no other address. */
  private List<String> others() {
    List<String> others = new ArrayList<>();
    for (Member member : cluster.state().getMembers()) {
      if (!cluster.state().getUnreachable().contains(member)) {
        others.add(NodeAddress.text(member.address()));
      }
    }
    others.remove(ownAddress());
    return others;
  }

  /**
   * Asks the members for a run's ticket. A member that is not in the run cannot keep this site out.
   *
   * @throws RefusedException if nobody hands over a ticket
   */
  SiteMessage.Ticket ticket(String runId) {
    long startMs = SystemEpochClock.INSTANCE.time();
    String refusal = "";
    boolean isAnySilent;
    do {
      Collection<SiteCalls.Response> responses =
          ask(others(), new SiteMessage.GetTicket(runId)).values();
      isAnySilent =
          !cluster.state().getUnreachable().isEmpty()
              || responses.contains(SiteCalls.Response.SILENCE);
      for (SiteCalls.Response response : responses) {
        if (response.content() instanceof SiteMessage.Ticket ticket) {
          return ticket;
        }
        refusal = refusal.isEmpty() ? response.refusal() : refusal;
      }
    } while (pausesBefore(startMs + (isAnySilent ? SILENT_TICKET_MS : TICKET_MS)));
    if (isAnySilent) {
      String text = "another site does not answer; the sites must reach each other's TCP ports";
      throw ShareableText.attach(new IllegalStateException(text), text);
    }
    throw refusal.isEmpty()
        ? new RefusedException(Rule.SIGNATURE, "no submitter has signed this run")
        : new RefusedException(Rule.PEERS, "another site answers: " + refusal);
  }

  /** Returns the final models of the other sites of a mix by name, without those that time out. */
  SortedMap<String, SiteMessage.FinalModel> finalModels(ReporterMessage.Mix mix) {
    SortedMap<String, SiteMessage.FinalModel> models = new TreeMap<>();
    List<String> missing = new ArrayList<>(mix.sites());
    missing.retainAll(others());
    long untilMs = SystemEpochClock.INSTANCE.time() + MIX_MS;
    do {
      ask(missing, new SiteMessage.GetFinalModel(mix.runId(), mix.sites()))
          .forEach(
              (address, response) -> {
                Optional<SiteMessage.FinalModel> model = response.as(SiteMessage.FinalModel.class);
                model.ifPresent(got -> models.put(response.site(), got));
                if (model.isPresent() || !response.refusal().isEmpty()) {
                  missing.remove(address);
                }
              });
    } while (!missing.isEmpty() && pausesBefore(untilMs));
    return models;
  }

  private Map<String, SiteCalls.Response> ask(
      List<String> addresses, SiteMessage.Question question) {
    Map<String, CompletableFuture<SiteCalls.Response>> asked = new TreeMap<>();
    addresses.forEach(
        address -> asked.put(address, calls.askPeer(address, question, TIMEOUT, gate)));
    Map<String, SiteCalls.Response> responses = new TreeMap<>();
    asked.forEach((address, response) -> responses.put(address, response.join()));
    return responses;
  }

  /** Pauses before another attempt, and returns false if there is no time for one. */
  private boolean pausesBefore(long untilMs) {
    new SleepingMillisIdleStrategy(RETRY_MS).idle();
    return SystemEpochClock.INSTANCE.time() < untilMs && !cluster.isTerminated();
  }
}

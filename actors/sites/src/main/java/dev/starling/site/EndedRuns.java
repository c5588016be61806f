package dev.starling.site;

import dev.starling.data.Digests;
import dev.starling.federation.SiteRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells peers that return late how a run has ended, so that they get its mean and close the run
 * too. Used by one thread.
 */
final class EndedRuns {
  private final Site site;

  /** The run that was last asked about, since a peer asks four times a second; null before. */
  private Ended cached;

  EndedRuns(Site site) {
    this.site = site;
  }

  private record Ended(
      SiteRequest request, String ticketSha256, boolean isPrivate, SavedRun saved) {}

  /** Handles a message about a run that the audit log has closed. */
  void onMessage(String from, RunMessage message) {
    boolean asksForMean =
        message instanceof RunMessage.Ask ask && ask.item() == RunMessage.Item.MEAN;
    if (!asksForMean && !(message instanceof RunMessage.Heartbeat)) {
      return;
    }
    Ended run = find(message.runId()).filter(found -> found.request.admits(from)).orElse(null);
    if (run == null) {
      return;
    }
    SavedRun saved = run.saved;
    // The mean is for those who took part, and the site may have been given a budget since.
    boolean isEntitled =
        saved.sites().stream().anyMatch(part -> part.site().equals(from))
            && (run.isPrivate || site.policy().budget().isEmpty());
    boolean hasMean = isEntitled && saved.end() == SavedRun.End.FINISHED;
    if (asksForMean && hasMean) {
      site.audit().released(message.runId(), "mean", List.of(from), Map.of());
      site.network()
          .send(from, new RunMessage.Mean(message.runId(), saved.result(), true, saved.votes()));
    } else if (message instanceof RunMessage.Heartbeat heartbeat
        && heartbeat.state().phase() != SiteState.Phase.ENDED) {
      SiteState state =
          SiteState.UNKNOWN
              .with()
              .phase(SiteState.Phase.ENDED)
              .isDone(true)
              .vote(saved.vote().sites())
              .hasMean(hasMean)
              .progress(saved.progress())
              .build();
      site.network()
          .send(
              from,
              new RunMessage.Heartbeat(
                  message.runId(),
                  run.ticketSha256,
                  site.nanos().nanoTime(),
                  heartbeat.sentNs(),
                  true,
                  0,
                  0,
                  state,
                  isEntitled ? saved.votesOf(site.name()) : List.of(),
                  Map.of(),
                  List.of()));
    }
  }

  private Optional<Ended> find(String runId) {
    if (cached == null || !cached.request.runId().equals(runId)) {
      RunFiles files = new RunFiles(site.disk(), runId);
      cached =
          files
              .header()
              .flatMap(header -> files.state().map(saved -> ended(header, saved)))
              .orElse(null);
    }
    return Optional.ofNullable(cached);
  }

  private static Ended ended(RunFiles.Header header, SavedRun saved) {
    boolean isPrivate = header.describe().privacy().isEnabled();
    return new Ended(header.request(), Digests.sha256(header.ticket()), isPrivate, saved);
  }
}

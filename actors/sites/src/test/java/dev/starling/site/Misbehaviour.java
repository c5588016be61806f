package dev.starling.site;

import dev.starling.federation.Participation;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.TestScore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The ways in which one site lies or has damaged files. The site runs the real protocol, and its
 * messages, answers or files are changed behind its back. A forged model is all {@link #FORGED}.
 */
enum Misbehaviour {
  /** Claims links to all sites, with forged and reused proofs. */
  CLAIMS_QUORUM {
    @Override
    void begin(VirtualSite site, VirtualFederation federation) {
      List<LivenessProof> seen = new ArrayList<>();
      alterHeartbeats(
          site,
          (to, beat) -> {
            beat.proofs().stream().limit(seen.size() < 3 ? 1 : 0).forEach(seen::add);
            List<LivenessProof> proofs = new ArrayList<>(beat.proofs());
            proofs.addAll(seen);
            if (beat.nonces().containsKey(to)) {
              LivenessProof own =
                  LivenessProof.of(
                      site.ports(), beat.ticketSha256(), List.of(beat.nonces().get(to)));
              federation.sites().stream()
                  .filter(other -> !other.equals(site))
                  .forEach(other ->
                      proofs.add(new LivenessProof(other.name, own.nonces(), own.signature())));
            }
            return List.of(beat.with().state(beat.state().withLinks(99)).proofs(proofs).build());
          });
    }
  },

  /** Says that a forged mean is decided, with its own vote under every name. */
  DECLARES_MEAN {
    @Override
    void begin(VirtualSite site, VirtualFederation federation) {
      declare(site, forged(federation.submitter.request.siteNames(), ""));
    }
  },

  /** Says that the run has ended with a forged mean that is withheld, and so needs no votes. */
  DECLARES_WITHHELD_MEAN {
    @Override
    void begin(VirtualSite site, VirtualFederation federation) {
      declare(site, forged(federation.submitter.request.siteNames(), "rule min-steps: forged"));
    }
  },

  /** Proposes a forged mean of final models that are said to agree. */
  PROPOSES_FORGED_MEAN {
    @Override
    void begin(VirtualSite site, VirtualFederation federation) {
      FinalMix mean = forged(federation.submitter.request.siteNames(), "");
      alterHeartbeats(
          site,
          (to, beat) ->
              beat.state().endCause().isEmpty()
                  ? List.of(beat)
                  : List.of(
                      beat.withState(beat.state().withVote(mean.sites())),
                      new RunMessage.Mean(beat.runId(), mean, false, List.of())));
    }
  },

  /** Sends each peer a slightly different mean, and votes for each. */
  EQUIVOCATES {
    @Override
    void begin(VirtualSite site, VirtualFederation federation) {
      site.alterMessage =
          (to, message) -> {
            if (message instanceof RunMessage.Mean mean && mean.mix().isReleased()) {
              return List.of(
                  new RunMessage.Mean(
                      mean.runId(), variant(mean.mix(), to), mean.isDecided(), mean.votes()));
            }
            if (message instanceof RunMessage.Heartbeat beat && !beat.votes().isEmpty()) {
              SignedVote vote =
                  SignedVote.of(
                      site.ports(), beat.ticketSha256(), variant(site.saved().vote(), to));
              return List.of(beat.withVotes(List.of(vote)));
            }
            return List.of(message);
          };
    }
  },

  /** Gives the submitter a forged mean of more sites, and a report that names it. */
  FORGES_OUTCOME {
    @Override
    void begin(VirtualSite site, VirtualFederation federation) {
      site.alterAnswer =
          answer ->
              answer instanceof Answer.Outcome outcome
                  ? forgedOutcome(site.name, outcome.sites())
                  : answer;
    }
  },

  /** Has forged models in its {@code state.json}, and restarts. */
  HAS_ALTERED_MODELS {
    @Override
    void begin(VirtualSite site, VirtualFederation federation) {
      String theta =
          new String(SiteCodec.write(forged(List.of(), "").theta()), StandardCharsets.UTF_8);
      damage(site, text -> text.replaceAll("\"theta\":\"[^\"]+\"", "\"theta\":" + theta));
    }
  },

  /** Has lost the second half of its {@code state.json}, and restarts. */
  HAS_TRUNCATED_STATE {
    @Override
    void begin(VirtualSite site, VirtualFederation federation) {
      damage(site, text -> text.substring(0, text.length() / 2));
    }
  };

  static final float FORGED = 77;
  static final String STATE_FILE = "runs/run/state.json";

  /** Makes the site misbehave from now on. */
  abstract void begin(VirtualSite site, VirtualFederation federation);

  static FinalMix forged(List<String> sites, String withheld) {
    return new FinalMix(new float[] {FORGED, FORGED, FORGED}, sites, withheld, false);
  }

  static boolean isForged(float[] theta) {
    return theta != null && theta.length > 0 && Math.abs(theta[0] - FORGED) < 1;
  }

  /** Returns an outcome that is consistent in itself, and has the mean of more sites than exist. */
  static Answer.Outcome forgedOutcome(String site, List<Participation> view) {
    return outcome(site, forged(List.of("a", "b", "c", "d", "e", "f", "g"), ""), view);
  }

  static Answer.Outcome outcome(String site, FinalMix mean, List<Participation> view) {
    SiteReport report =
        new SiteReport(site, 0, 0, TestScore.NONE, TestScore.NONE, false, "")
            .withModelSha256(SiteRequest.digest(mean.theta()));
    return new Answer.Outcome(
        report,
        "logistic",
        MemoryDisk.SCHEMA,
        mean,
        "updates",
        List.of(),
        view,
        Map.of(),
        "",
        List.of());
  }

  private static FinalMix variant(FinalMix mean, String receiver) {
    float[] theta = mean.theta().clone();
    theta[0] += 1e-5f * receiver.charAt(0) - 1e-5f * 96;
    return new FinalMix(theta, mean.sites(), "", mean.modelsDiffer());
  }

  private static void alterHeartbeats(
      VirtualSite site, BiFunction<String, RunMessage.Heartbeat, List<RunMessage>> change) {
    site.alterMessage =
        (to, message) ->
            message instanceof RunMessage.Heartbeat beat
                ? change.apply(to, beat)
                : List.of(message);
  }

  private static void declare(VirtualSite site, FinalMix mean) {
    alterHeartbeats(
        site,
        (to, beat) -> {
          SignedVote own = SignedVote.of(site.ports(), beat.ticketSha256(), mean);
          List<SignedVote> votes =
              mean.sites().stream()
                  .map(name -> new SignedVote(name, own.meanSha256(), own.signature()))
                  .toList();
          SiteState state = beat.state().with().hasMean(true).vote(mean.sites()).build();
          return List.of(
              beat.with().state(state).votes(List.of(own)).build(),
              new RunMessage.Mean(beat.runId(), mean, true, votes));
        });
  }

  private static void damage(VirtualSite site, UnaryOperator<String> change) {
    site.crashFor(1);
    site.disk.edit(STATE_FILE, change);
  }
}

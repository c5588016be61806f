package dev.starling.ops.text;

import static dev.starling.ops.text.SummaryLines.figure;
import static dev.starling.ops.text.SummaryLines.late;

import dev.starling.summary.GossipSummary;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.UpdateSummary;

/** Formats the gossip section of a run summary. Not thread-safe. */
final class GossipText {
  private final SummaryLines lines;

  private GossipText(SummaryLines lines) {
    this.lines = lines;
  }

  /**
   * Appends the available gossip metrics to {@code lines}.
   *
   * @param updates null if unknown
   */
  static void add(GossipSummary gossip, UpdateSummary updates, SummaryLines lines) {
    new GossipText(lines).gossip(gossip, updates);
  }

  private void gossip(GossipSummary gossip, UpdateSummary updates) {
    lines.detail("gossip", "λ %s per second and learner%s", figure(gossip.rate()), asked(gossip));
    if (gossip.required() != null && updates != null) {
      lines.detail(
          "",
          "λ/r %s, by the law %s",
          NumberFormats.fixed(gossip.rate() / updates.rate(), 2),
          NumberFormats.fixed(gossip.required() / updates.rate(), 2));
    }
    lines.detail(
        "",
        "%s pushes mixed, %s partial, %s lost, %s busy; %s moved",
        NumberFormats.count(gossip.mixed()),
        NumberFormats.count(gossip.partial()),
        NumberFormats.count(gossip.lost()),
        NumberFormats.count(gossip.busy()),
        NumberFormats.bytes(gossip.bytes()));
    if (gossip.isHeldBack()) {
      lines.add(
          "",
          "held back by link or lane for %s %% of the time: λ %s%s",
          NumberFormats.percent(gossip.clamp().share()),
          figure(gossip.clamp().carriedRate()),
          gossip.clamp().predictedStaleness() == null
              ? ""
              : ", which predicts a staleness of "
                  + NumberFormats.fixed(gossip.clamp().predictedStaleness(), 2));
      if (gossip.required() != null && updates != null) {
        // The required gossip rate is linear in r, so the achieved rate supports this update rate.
        double keepable = updates.rate() * gossip.rate() / gossip.required();
        lines.add(
            "",
            "so much gossip keeps the staleness target of learners that make %s updates per second",
            figure(keepable));
      }
    }
    if (!gossip.dropped().isEmpty()) {
      StringBuilder reasons = new StringBuilder();
      gossip
          .dropped()
          .forEach((reason, n) -> reasons.append("  ").append(reason).append(' ').append(n));
      lines.detail("", "frames dropped:%s", reasons);
      if (gossip.dropped().containsKey("unheld")) {
        lines.add(
            "", "faults.delay held more than 64 MiB back in a lane: what did not fit was lost");
      }
    }
    if (gossip.lateMs() != null) {
      lines.detail("", "ticks %s", late(gossip.lateMs()));
    }
    if (gossip.packing() != null) {
      packing(gossip);
    }
  }

  private void packing(GossipSummary gossip) {
    lines.add(
        "packing",
        "%s of %s models left compressed; one took %s in the mean",
        NumberFormats.count(gossip.packing().pushes()),
        NumberFormats.count(gossip.sent()),
        NumberFormats.bytes(gossip.bytes() / Math.max(1, gossip.sent())));
    if (gossip.packing().updatesSlowed() > 0) {
      lines.add(
          "",
          "%s updates waited, since links were too slow even for the smallest pushes",
          NumberFormats.count(gossip.packing().updatesSlowed()));
    }
  }

  private static String asked(GossipSummary gossip) {
    if (gossip.configuredRate() != null) {
      return " (configured " + figure(gossip.configuredRate()) + ")";
    }
    return gossip.required() == null ? "" : " (the law asks " + figure(gossip.required()) + ")";
  }
}

package dev.starling.sim.group;

import dev.starling.group.MemberIdentity;
import dev.starling.group.MemberReport;
import dev.starling.group.MemberState;
import dev.starling.group.TrainerReport;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import java.util.List;

/** The heartbeat of a simulated node. */
public record VirtualHeartbeat(
    MemberIdentity identity,
    MemberState state,
    long steps,
    long modelAge,
    boolean isPaused,
    TrainerReport trainer,
    List<String> peers)
    implements MemberReport {
  /** Reads the trainer's part from the shared header. */
  public static VirtualHeartbeat of(
      MemberIdentity identity, MemberState state, SharedModel shared, List<String> peers) {
    return new VirtualHeartbeat(
        identity,
        state,
        shared.get(HeaderWord.STEPS),
        shared.modelAge(),
        shared.isPaused(),
        TrainerReport.of(shared),
        peers);
  }
}

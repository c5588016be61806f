package dev.starling.cluster.messages;

import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.files.FileMessage;
import dev.starling.kryo.KryoRegistrations;
import java.util.List;

/** The control messages that travel between nodes. */
public final class ClusterRegistrations implements KryoRegistrations {
  /** Called by the serializer. */
  public ClusterRegistrations() {}

  @Override
  public List<Class<?>> messages() {
    return List.of(
        LearnerMessage.class,
        CoordinatorMessage.class,
        NodeState.class,
        ReporterMessage.class,
        RunEvent.class,
        ClusterStatus.class,
        RunBackup.class,
        StoredOutcome.class,
        StoredQueue.class,
        ModelPart.class,
        LinksRead.class,
        MessagePart.class,
        GroupMessage.class,
        FileMessage.class,
        ProbeMessage.class,
        ProbeMessage.Ticket.class,
        ProbeMessage.Result.class,
        TableMessage.class);
  }
}

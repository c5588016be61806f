package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.run.shard.TableTask;

/** The protocol by which a client has nodes read the chunks of a sharded table, or their own. */
public interface TableMessage extends ControlMessage {
  /** The name of the actor that answers on each node. */
  String READER = "table-reader";

  record Execute(TableTask task, int chunk, ActorRef<TableMessage> replyTo)
      implements TableMessage {}

  /** Sent every second until the result. */
  record Working(int chunk) implements TableMessage {}

  /**
   * @param bytes empty if the task has failed
   */
  record Result(byte[] bytes) implements TableMessage {}
}

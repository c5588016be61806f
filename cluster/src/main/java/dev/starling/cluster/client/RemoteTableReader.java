package dev.starling.cluster.client;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.TableMessage;
import dev.starling.cluster.messages.WholeMessages;
import dev.starling.run.shard.TableTask;
import dev.starling.run.shard.TableWorkers;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A client's access to the table reader of one node.
 *
 * @param address the node's control address, as {@code HOST:PORT}
 */
record RemoteTableReader(ActorSystem<?> system, String address) implements TableWorkers.Node {
  private static final long SILENCE_SECONDS = 15;

  @Override
  public Optional<byte[]> execute(TableTask task, int chunk) throws InterruptedException {
    BlockingQueue<TableMessage> answers = new LinkedBlockingQueue<>();
    Behavior<TableMessage> collecting =
        Behaviors.receiveMessage(answer -> {
          answers.add(answer);
          return answer instanceof TableMessage.Result ? Behaviors.stopped() : Behaviors.same();
        });
    ActorRef<TableMessage> replyTo =
        system.systemActorOf(
            WholeMessages.joined(collecting), "table-" + UUID.randomUUID(), Props.empty());
    ActorRef<TableMessage> reader =
        ActorRefResolver.get(system)
            .resolveActorRef(
                "akka://" + system.name() + "@" + address + "/user/" + TableMessage.READER);
    MessageParts.of(system).tell(reader, new TableMessage.Execute(task, chunk, replyTo));
    TableMessage answer;
    do {
      answer = answers.poll(SILENCE_SECONDS, TimeUnit.SECONDS);
    } while (answer instanceof TableMessage.Working);
    return answer instanceof TableMessage.Result result && result.bytes().length > 0
        ? Optional.of(result.bytes())
        : Optional.empty();
  }
}

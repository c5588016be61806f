package dev.starling.cluster.reporter;

import akka.actor.Address;
import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.files.NodeFiles;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.TableMessage;
import dev.starling.cluster.messages.WholeMessages;
import dev.starling.data.LoadProgress;
import dev.starling.python.PythonCode;
import dev.starling.run.shard.TableTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actor that executes clients' tasks on a table, one at a time, to bound the memory. */
public final class TableReader {
  private static final Duration TELL_WORKING = Duration.ofSeconds(1);
  private static final Logger LOG = LoggerFactory.getLogger(TableReader.class);

  private final ActorSystem<?> system;
  private final Optional<Path> folder;
  private final NodeFiles files;
  private final SerialExecutor reading;
  private LoadProgress latest = new LoadProgress();
  private Address latestClient;

  private TableReader(ActorSystem<?> system, Optional<Path> folder, NodeFiles files) {
    this.system = system;
    this.folder = folder;
    this.files = files;
    reading = new SerialExecutor(system.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  /**
   * @param folder the node's data directory
   */
  public static Behavior<TableMessage> create(
      ActorSystem<?> system, Optional<Path> folder, NodeFiles files) {
    return WholeMessages.joined(
        Behaviors.receive(TableMessage.class)
            .onMessage(
                TableMessage.Execute.class, new TableReader(system, folder, files)::onExecute)
            .build());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The client gets the outcome.
  private Behavior<TableMessage> onExecute(TableMessage.Execute asked) {
    // A client asks for one chunk at a time, so it has given up its unfinished task.
    if (asked.replyTo().path().address().equals(latestClient)) {
      latest.cancel();
    }
    latestClient = asked.replyTo().path().address();
    LoadProgress progress = new LoadProgress();
    latest = progress;
    if (asked.task().work() instanceof TableTask.Predict predict
        && PythonCode.isNamedBy(predict.model())) {
      // A task names a path, but brings no code and is not checked as a run is. The client scores.
      asked.replyTo().tell(new TableMessage.Result(new byte[0]));
      return Behaviors.same();
    }
    TableTask task = asked.task().withSource(files.localSource(asked.task().source()));
    Cancellable working =
        system
            .scheduler()
            .scheduleWithFixedDelay(
                TELL_WORKING,
                TELL_WORKING,
                () -> asked.replyTo().tell(new TableMessage.Working(asked.chunk())),
                system.executionContext());
    reading
        .run(() -> progress.during(() -> task.execute(asked.chunk(), folder.orElse(null))))
        .whenComplete((bytes, fault) -> {
          working.cancel();
          if (fault != null) {
            LOG.warn("cannot read a table for a submitter: {}", ErrorLine.of(fault));
          }
          MessageParts.of(system)
              .tell(asked.replyTo(), new TableMessage.Result(fault == null ? bytes : new byte[0]));
        });
    return Behaviors.same();
  }
}

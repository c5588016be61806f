package dev.starling.cluster.client;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.files.FileMessage.FileChunk;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.ReporterMessage.ReadStored;
import dev.starling.cluster.messages.ResultFormat;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResultBuilder;
import dev.starling.cluster.messages.StoredOutcome;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads what the reachable nodes store of one run, and skips a silent node. All methods block. */
public record StoredResults(
    ClusterClient client,
    ResultFormat format,
    List<ActorRef<ReporterMessage>> nodes,
    String runId) {

  /** Returns each node's version of a file; the stream downloads them one by one. */
  public Stream<byte[]> copiesOf(String name) {
    return nodes.stream().flatMap(node -> read(node, name).stream());
  }

  /**
   * Returns the outcome, whose result names the nodes that store it now; empty if there is none.
   *
   * @throws IllegalArgumentException if every copy is damaged or has an unknown format
   */
  public Optional<StoredOutcome> outcome() {
    Map<ActorRef<ReporterMessage>, StoredOutcome> copies = new HashMap<>();
    IllegalArgumentException unreadable = null;
    for (ActorRef<ReporterMessage> node : nodes) {
      Optional<byte[]> file = read(node, StoredOutcome.FILE);
      try {
        file.ifPresent(bytes -> copies.put(node, format.read(bytes, StoredOutcome.class)));
      } catch (IllegalArgumentException fault) {
        unreadable =
            new IllegalArgumentException(
                "cannot read the results of run %s on the node at %s: %s"
                    .formatted(runId, NodeAddress.text(node.path().address()), fault.getMessage()),
                fault);
      }
    }
    if (copies.isEmpty() && unreadable != null) {
      throw unreadable;
    }
    // A node that was down while the run was resumed still has an earlier part.
    int part = copies.values().stream().mapToInt(StoredResults::partOf).max().orElse(0);
    copies.values().removeIf(copy -> partOf(copy) < part);
    // Nodes that were apart may each have ended the run, and one may have lost its models.
    Optional<StoredOutcome> best =
        copies.values().stream()
            .max(
                Comparator.comparing(StoredOutcome::isUsable)
                    .thenComparing(copy -> copy.finalEvent() instanceof RunEvent.Finished)
                    .thenComparingDouble(copy -> copy.entry().seconds()));
    best.ifPresent(
        chosen -> copies.values().removeIf(copy -> !copy.entry().equals(chosen.entry())));
    return best.map(chosen -> relocated(chosen, copies));
  }

  private static int partOf(StoredOutcome outcome) {
    return outcome.run().checkpoints().part();
  }

  private static StoredOutcome relocated(
      StoredOutcome any, Map<ActorRef<ReporterMessage>, StoredOutcome> copies) {
    if (!(any.finalEvent() instanceof RunEvent.Finished end)) {
      return any;
    }
    List<ActorRef<ReporterMessage>> homes = new ArrayList<>(end.result().nodes());
    copies.values().removeIf(copy -> copy.node() < 0);
    copies.forEach((node, copy) -> homes.set(copy.node(), node));
    RunEvent now =
        new RunEvent.Finished(
            RunResultBuilder.builder(end.result())
                .nodes(homes)
                .build()
                .on(Set.copyOf(copies.keySet())));
    return new StoredOutcome(any.run(), any.owner(), now, -1);
  }

  private Optional<byte[]> read(ActorRef<ReporterMessage> node, String name) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try {
      FileChunk chunk;
      do {
        chunk = client.ask(node, replyTo -> new ReadStored(runId, name, file.size(), replyTo));
        file.writeBytes(chunk.bytes());
      } while (chunk.bytes().length == ReadStored.MAX_BYTES);
    } catch (NodeException silent) {
      ClusterClient.rethrowIfInterrupted(silent);
      return Optional.empty();
    }
    return Optional.of(file.toByteArray()).filter(bytes -> bytes.length > 0);
  }
}

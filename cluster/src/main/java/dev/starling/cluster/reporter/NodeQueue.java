package dev.starling.cluster.reporter;

import dev.starling.cluster.messages.CoordinatorMessage.Submit;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.RestoredQueue;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.StoredQueue;
import dev.starling.cluster.messages.StoredQueue.Hosted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A node's copy of the queue, which it stores after each change. A run from before the node's
 * restart stays until a coordinator has queued it or says that it has ended, since that coordinator
 * may never have heard of it. Used by one thread.
 */
final class NodeQueue {
  private final Consumer<StoredQueue> store;

  /** Syncs only name the queued runs. */
  private final Map<RunPart, Submit> submissions = new LinkedHashMap<>();

  private final List<QueuedRun> restored;
  private final List<RestoredQueue.Saved> checkpoints;
  private final SequencedSet<RunPart> ended;
  private List<QueuedRun> live = List.of();
  private List<Hosted> hosted;
  private int nodes;
  private StoredQueue stored;

  NodeQueue(RestoredQueue before, Consumer<StoredQueue> store) {
    this.store = store;
    stored = before.queue();
    before.submissions().forEach(each -> submissions.put(RunPart.of(each.run()), each));
    restored = new ArrayList<>(stored.runs());
    checkpoints = new ArrayList<>(before.checkpoints());
    ended = new LinkedHashSet<>(stored.ended());
    nodes = stored.nodes();
    hosted =
        stored.hosted().stream()
            .map(run -> new Hosted(run.part(), run.crashes() + (run.isOpen() ? 1 : 0), false))
            .toList();
  }

  /** Returns what a coordinator needs to merge this node's queue into its own. */
  RestoredQueue offer() {
    return new RestoredQueue(
        new StoredQueue(List.copyOf(restored), List.copyOf(ended), nodes, hosted),
        submissionsOf(restored),
        List.copyOf(checkpoints));
  }

  /** Returns the submissions of the runs in the latest sync. */
  List<Submit> submissions() {
    return submissionsOf(live);
  }

  private List<Submit> submissionsOf(List<QueuedRun> runs) {
    return runs.stream().flatMap(run -> Stream.ofNullable(submissions.get(run.part()))).toList();
  }

  /** Returns the runs of the latest sync. */
  List<RunPart> parts() {
    return live.stream().map(QueuedRun::part).toList();
  }

  void add(Submit submission) {
    submissions.put(RunPart.of(submission.run()), submission);
  }

  /** Takes the queue of a sync, and the runs that it shows to have ended. */
  void follow(List<QueuedRun> queue, List<RunPart> over) {
    live = queue;
    ended.addAll(over);
    save();
  }

  /** Takes the size of the cluster, and the runs that the coordinator knows to have ended. */
  void hear(int size, List<RunPart> over) {
    nodes = size == 0 ? nodes : size;
    follow(live, over);
  }

  /** Notes that the node is about to run a run's code, and returns its crashes in that run. */
  int open(RunPart part) {
    int crashes =
        hosted.stream().filter(run -> run.part().equals(part)).mapToInt(Hosted::crashes).sum();
    hosted = List.of(new Hosted(part, crashes, true));
    // The run is about to write newer ones.
    checkpoints.removeIf(saved -> saved.part().equals(part));
    save();
    return crashes;
  }

  /** Forgets the node's crashes in the open run. */
  void forgive() {
    hosted = hosted.stream().map(run -> new Hosted(run.part(), 0, run.isOpen())).toList();
    save();
  }

  /** Notes that the node's end would not be the run's fault. */
  void close() {
    hosted = hosted.stream().map(run -> new Hosted(run.part(), run.crashes(), false)).toList();
    save();
  }

  private void save() {
    List<RunPart> queued = parts();
    restored.removeIf(run -> queued.contains(run.part()) || ended.contains(run.part()));
    while (ended.size() > StoredQueue.MAX_ENDED) {
      ended.removeFirst();
    }
    List<QueuedRun> runs = Stream.concat(live.stream(), restored.stream()).toList();
    submissions.keySet().retainAll(runs.stream().map(QueuedRun::part).toList());
    StoredQueue now =
        new StoredQueue(
            runs.stream().filter(run -> !run.owner().isEmpty()).toList(),
            List.copyOf(ended),
            nodes,
            hosted);
    if (!now.equals(stored)) {
      stored = now;
      store.accept(now);
    }
  }
}

package dev.starling.cluster.joining;

import dev.starling.cluster.HostPort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of probing a seed list once.
 *
 * @param self canonical address of the local node
 * @param found canonical address for each entry at which a compatible node was found
 * @param answers state of each distinct node in {@code found} that reported one
 * @param faults for each other entry, why no node was found
 */
public record SeedRound(
    HostPort self, List<HostPort> found, List<SeedState> answers, List<String> faults) {
  public int listed() {
    return found.size() + faults.size();
  }

  /** Returns the nodes that were found but did not report their state. */
  public List<HostPort> silent() {
    return found.stream()
        .filter(node -> answers.stream().noneMatch(answer -> answer.address().equals(node)))
        .distinct()
        .toList();
  }

  /**
   * Returns the other nodes that are or may be in a cluster. Candidates are among them, so a voter
   * can join the winner before the winner's name resolves.
   */
  public List<HostPort> contacts() {
    return Stream.of(members(), candidates(), silent().stream())
        .flatMap(nodes -> nodes)
        .filter(node -> !node.equals(self))
        .distinct()
        .toList();
  }

  /** Returns one line that says for whom the local node waits, and why. */
  public String describe(ClusterBootstrap.Step step) {
    String reason =
        switch (step) {
          case JOIN -> "joining the cluster of " + text(members());
          case AWAIT_QUORUM -> "waiting for a quorum of " + ClusterBootstrap.quorum(listed());
          case AWAIT_CANDIDATE -> "waiting for the election of " + text(candidates());
          case AWAIT_MISSING -> "waiting a few seconds for the rest";
          case AWAIT_LOWER ->
              "waiting for %s, which has the lowest address, to form the cluster"
                  .formatted(text(present().sorted(SeedList.ORDER).limit(1)));
          case STAND ->
              "this node did not get %d votes".formatted(ClusterBootstrap.quorum(listed()));
        };
    List<String> parts = new ArrayList<>();
    parts.add("%d of its %d nodes are up, %s".formatted(answers.size(), listed(), reason));
    if (step != ClusterBootstrap.Step.JOIN) {
      parts.addAll(problems());
    }
    return String.join("; ", parts);
  }

  private List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (!found.contains(self)) {
      problems.add("no entry of --join resolves to this node, " + self + ", so it can only join");
    }
    found.stream()
        .distinct()
        .filter(node -> Collections.frequency(found, node) > 1)
        .forEach(
            node -> problems.add("several entries of --join resolve to the same node " + node));
    silent().forEach(node -> problems.add("missing: " + node + " is connected but does not reply"));
    faults.forEach(fault -> problems.add("missing: " + fault));
    return problems;
  }

  private Stream<HostPort> present() {
    return answers.stream().map(SeedState::address);
  }

  private Stream<HostPort> members() {
    return answers.stream().filter(SeedState::isMember).map(SeedState::address);
  }

  private Stream<HostPort> candidates() {
    return answers.stream().flatMap(answer -> answer.vote().stream());
  }

  private static String text(Stream<HostPort> nodes) {
    return nodes
        .distinct()
        .sorted(SeedList.ORDER)
        .map(HostPort::toString)
        .collect(Collectors.joining(", "));
  }
}

package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.policy.SitePolicy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sites with real protocols and learners, on a simulated network in virtual time. Each direction of
 * a link keeps the order of its messages. A cut or a crash also loses the messages in flight. A
 * seed fixes everything but the noise of differential privacy.
 */
final class VirtualFederation implements AutoCloseable {
  static final String RUN = "run";

  final VirtualClock clock = new VirtualClock();
  final Random random;
  final ScriptedSubmitter submitter = new ScriptedSubmitter(this);
  long latencyNs = 40_000_000;
  double maxWorkSeconds = 0.1;
  double lossProbability;

  /** The least time between two polls that no message causes, and so the time of a step. */
  long stepNs = 1000;

  /** For each direction of each link; 0 for no limit. With a limit, messages pass the codec. */
  double bytesPerSecond;

  /** Sees each message as it leaves a site. */
  BiConsumer<VirtualSite, RunMessage> onSend = (site, message) -> {};

  /** The site that lies or has damaged files; null if all are sound. */
  VirtualSite faulty;

  private final Path tables;
  private final Map<String, VirtualSite> sites = new TreeMap<>();
  private final Map<VirtualSite, Map<VirtualSite, Link>> links = new HashMap<>();
  private final List<String> trace = new ArrayList<>();

  /** One direction between two sites. */
  private static final class Link {
    int cuts;
    int generation;
    long freeNs;
    long linkedNs = Long.MIN_VALUE;
    boolean wasDown;
  }

  VirtualFederation(Path tables, long seed) {
    this.tables = tables;
    // The first draws of java.util.Random hardly differ between neighbouring seeds.
    random = new Random(new SplittableRandom(seed).nextLong());
    watchLinks();
  }

  /** Adds a site that has not started. */
  VirtualSite add(String name, String policy) {
    return add(name, policy, tables);
  }

  /** Adds a site with so many rows of its own. */
  VirtualSite addWithNoisyRows(String name, String policy, int rows) {
    return add(
        name, policy, MemoryDisk.writeNoisyTables(tables.resolve(name), rows, false, random));
  }

  /** Adds a site with tables of its own. */
  VirtualSite add(String name, String policy, Path own) {
    VirtualSite site = new VirtualSite(this, name, SitePolicy.parse(policy), own);
    sites.put(name, site);
    trace(name + " has the policy " + policy);
    return site;
  }

  /** Starts one site for each letter. */
  void start(String letters, String policy) {
    letters.chars().forEach(letter -> add(Character.toString(letter), policy).start());
  }

  VirtualSite site(String name) {
    return sites.get(name);
  }

  List<VirtualSite> sites() {
    return List.copyOf(sites.values());
  }

  private Link link(VirtualSite from, VirtualSite to) {
    return links
        .computeIfAbsent(from, any -> new HashMap<>())
        .computeIfAbsent(to, any -> new Link());
  }

  boolean reaches(VirtualSite from, VirtualSite to) {
    return from.isUp() && to.isUp() && link(from, to).cuts == 0;
  }

  /** Returns whether one of two sites was ever unable to work with the other during its run. */
  boolean wereApart(VirtualSite one, VirtualSite other) {
    return link(one, other).wasDown || link(other, one).wasDown;
  }

  void cutDirection(VirtualSite from, VirtualSite to, double seconds) {
    trace(from.name + " cannot reach " + to.name + " for " + seconds + " s");
    observeLinks();
    Link link = link(from, to);
    link.cuts++;
    link.generation++;
    clock.after(seconds, () -> link.cuts--);
  }

  /** Cuts every link between a group of sites and the others. */
  void cutOff(List<VirtualSite> group, double seconds) {
    for (VirtualSite inside : group) {
      sites().stream()
          .filter(outside -> !group.contains(outside))
          .forEach(outside -> cutLink(inside, outside, seconds));
    }
  }

  void cutLink(VirtualSite one, VirtualSite other, double seconds) {
    cutDirection(one, other, seconds);
    cutDirection(other, one, seconds);
  }

  void send(VirtualSite from, VirtualSite to, RunMessage message) {
    onSend.accept(from, message);
    if (!reaches(from, to) || random.nextDouble() < lossProbability) {
      return;
    }
    Link link = link(from, to);
    int generation = link.generation;
    int sender = from.process();
    BooleanSupplier isIntact = () -> link.generation == generation && from.process() == sender;
    RunMessage received = message;
    long startNs = Math.max(link.freeNs, clock.nowNs());
    link.freeNs = startNs;
    if (bytesPerSecond > 0) {
      byte[] bytes = SiteCodec.encode(message);
      received = (RunMessage) SiteCodec.decode(bytes);
      link.freeNs += VirtualClock.nanos(bytes.length / bytesPerSecond);
    }
    for (long ns = startNs + SiteRun.HEARTBEAT_NS; ns < link.freeNs; ns += SiteRun.HEARTBEAT_NS) {
      deliver(to, ns, isIntact, protocol -> protocol.onTraffic(from.name));
    }
    RunMessage whole = received;
    deliver(to, link.freeNs, isIntact, protocol -> protocol.onMessage(from.name, whole));
  }

  private void deliver(
      VirtualSite to, long sentNs, BooleanSupplier isIntact, Consumer<SiteProtocol> call) {
    to.callAt(
        sentNs + latencyNs,
        protocol -> {
          if (isIntact.getAsBoolean()) {
            call.accept(protocol);
          }
        });
  }

  private void watchLinks() {
    observeLinks();
    clock.after(0.25, this::watchLinks);
  }

  /** Notes which sites can exchange models in truth, whatever the sites believe. */
  void observeLinks() {
    for (VirtualSite site : sites.values()) {
      if (site.isBusy()) {
        for (VirtualSite other : sites.values()) {
          Link link = link(site, other);
          link.wasDown |= !reaches(site, other) || other.disk.blockers > 0;
          link.linkedNs = areLinked(site, other) ? clock.nowNs() : link.linkedNs;
        }
      }
    }
  }

  /** Returns whether a site or one of its peers had enough links within the last seconds. */
  boolean hadQuorum(VirtualSite site, double seconds) {
    long sinceNs = clock.nowNs() - VirtualClock.nanos(seconds);
    return linkedSince(site, sinceNs)
        .anyMatch(hub -> linkedSince(hub, sinceNs).count() >= submitter.request.quorum());
  }

  private Stream<VirtualSite> linkedSince(VirtualSite site, long sinceNs) {
    return sites.values().stream().filter(other -> link(site, other).linkedNs >= sinceNs);
  }

  private boolean areLinked(VirtualSite one, VirtualSite other) {
    return one.isBusy() && other.isBusy() && reaches(one, other) && reaches(other, one);
  }

  /** Runs until every site that has entered the run has ended it and given its outcome. */
  void finish(double seconds) {
    long endNs = clock.nowNs() + VirtualClock.nanos(seconds);
    while (!sites().stream().allMatch(this::isDone)) {
      assertThat(clock.nowNs()).as("the run ends at every site").isLessThan(endNs);
      clock.run(0.5);
    }
  }

  private boolean isDone(VirtualSite site) {
    if (site.equals(faulty) && site.disk.audit().hasEnded(RUN)) {
      return site.isUp();
    }
    return site.isUp()
        && (site.hasEntered()
            ? submitter.outcomes.containsKey(site.name)
            : !submitter.request.siteNames().contains(site.name));
  }

  void trace(String line) {
    trace.add(clock.nowNs() / 1_000_000 + " ms: " + line);
  }

  String trace() {
    return String.join("\n", trace);
  }

  @Override
  public void close() {
    sites().forEach(VirtualSite::crash);
  }
}

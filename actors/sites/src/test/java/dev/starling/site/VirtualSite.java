package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.policy.SitePolicy;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import tools.jackson.databind.JsonNode;

/** Hosts a real {@link SiteProtocol} in a {@link VirtualFederation}, as a node does. */
final class VirtualSite implements SiteNetwork, SiteWorker, SiteSignatures {
  final String name;
  final MemoryDisk disk;
  final SiteMonitor monitor;

  /** Applies from the next start. */
  SitePolicy policy;

  /** How many times as long as the federation's a step of this site takes. */
  int slowdown = 1;

  /** By receiver, replaces a message with those that are sent in its place. */
  BiFunction<String, RunMessage, List<RunMessage>> alterMessage = (to, message) -> List.of(message);

  /** Replaces an answer to the run's submitter. */
  UnaryOperator<Answer> alterAnswer = answer -> answer;

  private final VirtualFederation federation;
  private final VirtualClock clock;

  /** Null while the site is down. */
  private SiteProtocol protocol;

  private int process;
  private int downCauses = 1;
  private long originNs;
  private long pollAtNs;
  private long workerFreeNs;

  /** The state that {@link #saved} has parsed last, and its bytes; null before the first. */
  private SavedRun parsed;

  private byte[] parsedBytes;

  VirtualSite(VirtualFederation federation, String name, SitePolicy policy, Path tables) {
    this.federation = federation;
    this.name = name;
    this.policy = policy;
    clock = federation.clock;
    disk = new MemoryDisk(tables, clock::epochMs);
    monitor = new SiteMonitor(this, federation);
  }

  boolean isUp() {
    return protocol != null;
  }

  boolean isBusy() {
    return isUp() && protocol.isBusy();
  }

  boolean hasEntered() {
    return disk.read("runs/.latest").isPresent();
  }

  /** Returns whether the site has recorded the mean of these sites as the run's result. */
  boolean hasDecided(List<String> mean) {
    return new RunFiles(disk, VirtualFederation.RUN)
        .state()
        .filter(
            saved -> saved.end() == SavedRun.End.FINISHED && saved.result().sites().equals(mean))
        .isPresent();
  }

  SiteGauges gauges() {
    return protocol.gauges();
  }

  /** Parses the file only if it has changed, because some tests ask after every event. */
  SavedRun saved() {
    byte[] bytes = disk.read(Misbehaviour.STATE_FILE).orElseThrow();
    if (!Arrays.equals(bytes, parsedBytes)) {
      parsed = new RunFiles(disk, VirtualFederation.RUN).state().orElseThrow();
      parsedBytes = bytes;
    }
    return parsed;
  }

  /** Returns the content of {@code model.npy}; null if there is none. */
  float[] model() {
    return disk.models.get("runs/run/model.npy");
  }

  /** Returns the parameters of the personal model; null if there is none. */
  float[] personalModel() {
    return disk.models.get("runs/run/personal");
  }

  JsonNode report() {
    return MemoryDisk.parse(disk.text("runs/run/report.json").orElseThrow());
  }

  /** Returns a number that changes with each crash. */
  int process() {
    return process;
  }

  /** Returns the site's ports, as a new process has them. */
  Site ports() {
    return new Site(
        name,
        "test",
        policy,
        disk,
        this,
        this,
        ticket -> new TicketVerifier.Verified(ScriptedSubmitter.NAME, ticket),
        this,
        () -> originNs + clock.nowNs(),
        clock::epochMs,
        federation.random::nextLong,
        new TraceLogger());
  }

  /** Starts the site's process, unless another crash still keeps it down. */
  void start() {
    if (--downCauses > 0) {
      return;
    }
    federation.trace(name + " starts");
    disk.reopen();
    workerFreeNs = 0;
    // The monotonic clocks of two processes have nothing in common.
    originNs = federation.random.nextLong() >> 4;
    try {
      protocol = new SiteProtocol(ports());
    } catch (UncheckedIOException unwritable) {
      // A site that cannot record that its damaged run has ended does not start; its owner retries.
      assertThat(federation.faulty).isSameAs(this);
      crashFor(1);
      return;
    }
    pollAtNs = Long.MAX_VALUE;
    poll();
  }

  /** Ends the process, which writes nothing more. The work of its worker is lost. */
  void crash() {
    downCauses++;
    if (isUp()) {
      federation.observeLinks();
      process++;
      disk.blockers++;
      protocol.close();
      disk.blockers--;
      protocol = null;
      monitor.onCrash();
      federation.trace(name + " has crashed");
    }
  }

  void crashFor(double seconds) {
    crash();
    clock.after(seconds, this::start);
  }

  void fillDiskFor(double seconds) {
    federation.trace(name + " has a full disk for " + seconds + " s");
    disk.blockers++;
    clock.after(seconds, () -> disk.blockers--);
  }

  /** Calls the protocol at that time, unless the process has ended by then. */
  void callAt(long atNs, Consumer<SiteProtocol> call) {
    int called = process;
    // A protocol may start work in its constructor.
    if (downCauses == 0) {
      clock.at(
          atNs,
          () -> {
            if (process == called) {
              call.accept(protocol);
              // Each poll may take a step, so a slow site awaits its timer.
              if (slowdown == 1 || pollAtNs <= clock.nowNs()) {
                poll();
              }
            }
          });
    }
  }

  private void poll() {
    long dueNs = Math.max(protocol.poll() - originNs, clock.nowNs() + slowdown * federation.stepNs);
    protocol.onQuestion(
        Caller.LOCAL,
        new Question.GetStatus(),
        status -> monitor.onPolled(((Answer.Status) status).states().get(name)));
    if (dueNs < pollAtNs || pollAtNs <= clock.nowNs()) {
      pollAtNs = dueNs;
      int polled = process;
      clock.at(
          dueNs,
          () -> {
            if (process == polled && pollAtNs == dueNs) {
              poll();
            }
          });
    }
  }

  /** Asks a question; the answer never comes if the site is down or crashes first. */
  void ask(Caller caller, Question question, Consumer<Answer> reply) {
    UnaryOperator<Answer> alter =
        caller.equals(ScriptedSubmitter.CALLER) ? alterAnswer : UnaryOperator.identity();
    Consumer<Answer> checked = answer -> monitor.onAnswer(caller, answer);
    callAt(
        clock.nowNs() + federation.latencyNs,
        asked ->
            asked.onQuestion(
                caller, question, checked.andThen(answer -> reply.accept(alter.apply(answer)))));
  }

  @Override
  public <T> void run(Supplier<T> work, Consumer<T> onResult, Consumer<Throwable> onFault) {
    double seconds = federation.random.nextDouble(federation.maxWorkSeconds);
    workerFreeNs = Math.max(workerFreeNs, clock.nowNs()) + VirtualClock.nanos(seconds);
    callAt(
        workerFreeNs,
        worked -> {
          try {
            T result = work.get();
            callAt(clock.nowNs() + 1_000_000, called -> onResult.accept(result));
          } catch (RuntimeException thrown) {
            callAt(clock.nowNs() + 1_000_000, called -> onFault.accept(thrown));
          }
        });
  }

  @Override
  public void send(String site, RunMessage message) {
    monitor.onSend(site, message);
    alterMessage
        .apply(site, message)
        .forEach(sent -> federation.send(this, federation.site(site), sent));
  }

  /**
   * Stands in for RSA, which would take most of a schedule's time. No test signs for another site.
   */
  @Override
  public byte[] signStatement(String statement) {
    return (name + " " + statement).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public boolean isSignedBy(String site, String statement, byte[] signature) {
    return new String(signature, StandardCharsets.UTF_8).equals(site + " " + statement);
  }

  @Override
  public Set<String> connected() {
    return federation.sites().stream()
        .filter(other -> !other.equals(this) && federation.reaches(this, other))
        .map(other -> other.name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public void connect(String address) {
    // All sites know each other.
  }

  /** Writes to the federation's trace. A site logs a stack trace only for a bug. */
  private final class TraceLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    @Override
    protected void handleNormalizedLoggingCall(
        Level level, Marker marker, String pattern, Object[] arguments, Throwable bug) {
      String line =
          VirtualSite.this.name + ": " + MessageFormatter.basicArrayFormat(pattern, arguments);
      federation.trace(line);
      if (bug != null) {
        throw new AssertionError(line, bug);
      }
    }

    @Override
    protected String getFullyQualifiedCallerName() {
      return "";
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return false;
    }

    @Override
    public boolean isInfoEnabled() {
      return true;
    }

    @Override
    public boolean isWarnEnabled() {
      return true;
    }

    @Override
    public boolean isErrorEnabled() {
      return true;
    }
  }
}

package dev.starling.ops.command;

import dev.starling.check.Check;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.TcpPort;
import dev.starling.cluster.group.GroupNode;
import dev.starling.cluster.group.GroupSettings;
import dev.starling.cluster.group.SharedFile;
import dev.starling.group.MemberSettings;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.TensorLayout;
import dev.starling.ops.doctor.AvailableMemory;
import dev.starling.ops.launch.ParentWatch;
import dev.starling.ops.member.LayoutJson;
import dev.starling.ops.member.MemberEvents;
import dev.starling.ops.options.OptionNames;
import dev.starling.ops.options.TlsOptions;
import dev.starling.ops.options.TransportOptions;
import dev.starling.ops.options.WebOption;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Failure;
import dev.starling.ops.web.ClusterPage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling member}: the node of a training loop in another process. */
@Command(
    name = "member",
    header = "Gossips for a training loop in another process, such as PyTorch's.",
    description = {
      "",
      "The Python package starts this command; see docs/pytorch.md. The command reads the"
          + " model's layout from standard input, and runs until that input is closed."
          + " docs/formats.md points to the protocol for clients in other languages.",
      ""
    },
    abbreviateSynopsis = true)
public final class MemberCommand extends BaseCommand implements Callable<Integer> {
  private static final String AUTO = "auto";

  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private boolean hasJoined;

  @Option(
      names = "--group",
      paramLabel = "NAME",
      required = true,
      description = "Name that all members of the group share.")
  private String group;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      required = true,
      description = "The empty file that the trainer will map, such as /proc/self/fd/3.")
  private Path file;

  @Option(
      names = "--parent",
      paramLabel = "PID",
      description = "Ends the node when this process ends.")
  private Long parent;

  @Option(
      names = "--bind",
      paramLabel = "HOST[:PORT]",
      defaultValue = "127.0.0.1:" + GroupSettings.DEFAULT_PORT,
      description =
          "Address of this machine. The node takes the first free one of "
              + GroupSettings.MAX_PORTS
              + " ports, for TCP and UDP, and the TCP port "
              + TcpPort.OFFSET
              + " higher for models. Default: ${DEFAULT-VALUE}.")
  private String bind;

  @Option(
      names = "--nodes",
      paramLabel = "HOST[:PORT]",
      split = ",",
      description = "Other machines on which to look for members. PORT defaults to that of --bind.")
  private List<String> nodes = List.of();

  @Option(
      names = "--min-members",
      paramLabel = "N",
      defaultValue = "1",
      description = "Waits at the start until N members are there. Default: ${DEFAULT-VALUE}.")
  private int minMembers;

  @Option(
      names = "--join-timeout",
      paramLabel = "SECONDS",
      defaultValue = "" + GroupSettings.DEFAULT_JOIN_SECONDS,
      description = "Longest wait for members and for their model. Default: ${DEFAULT-VALUE}.")
  private double joinSeconds;

  @Option(
      names = "--staleness-target",
      paramLabel = "STEPS",
      defaultValue = "" + MemberSettings.DEFAULT_STALENESS_TARGET,
      description =
          "Steps of a peer that this member's model should lack on average. The gossip rate follows"
              + " from it, as far as the link and a tenth of the time allow."
              + " Default: ${DEFAULT-VALUE}.")
  private double stalenessTarget;

  @Option(
      names = "--equal-weight",
      arity = "0..1",
      paramLabel = "true|false",
      description =
          "Gives each member's data the same weight, whatever its speed, and corrects the drift on"
              + " non-IID data. All members must agree. By default every step counts the same.")
  private boolean isEqualWeight;

  @Option(
      names = "--outer-gain",
      arity = "0..1",
      paramLabel = "true|false",
      description =
          "Declares that the trainer gossips an extrapolation of its weights, as with the Python"
              + " keyword outer_gain. All members must agree.")
  private boolean hasOuterGain;

  @Option(
      names = "--pushes-per-step",
      paramLabel = "RATE",
      defaultValue = "" + MemberSettings.DEFAULT_PUSHES_PER_STEP,
      description =
          "Highest gossip rate, in models sent per step. An exchange counts twice."
              + " Default: ${DEFAULT-VALUE}.")
  private double pushesPerStep;

  @Option(
      names = "--bits",
      paramLabel = "auto|8|16|32",
      defaultValue = AUTO,
      description =
          "Bits per parameter in a group that spans machines. Default: auto, which is 8 for a model"
              + " of more than 1,024 parameters.")
  private String bits;

  @Option(
      names = "--max-lead",
      paramLabel = "STEPS",
      description =
          "Staleness bound: the trainer waits while it is this far ahead of the slowest member."
              + " By default the trainer never waits.")
  private long maxLead;

  @Option(
      names = "--aeron-directory",
      paramLabel = "DIR",
      description = "Directory for the media driver's files. Default: /dev/shm.")
  private Path aeronDirectory = EmbeddedDriver.defaultParent();

  @Mixin private TransportOptions transport;
  @Mixin private WebOption web;
  @Mixin private TlsOptions tls;

  @Override
  public Integer call() throws IOException {
    MemberEvents events = new MemberEvents(console.result());
    try {
      serve(settings(), LayoutJson.read(System.in), events);
      return ExitCode.OK.number();
    } catch (IOException | RuntimeException | LinkageError fault) {
      if (hasJoined) {
        throw fault;
      }
      // The trainer raises the error, so standard error does not repeat it.
      Failure failure = Failure.of(fault);
      events.error(new Failure(failure.code(), OptionNames.in(failure.line(), spec)));
      return failure.code().number();
    }
  }

  private void serve(GroupSettings settings, TensorLayout layout, MemberEvents events) {
    interruption.answerWith(() -> stopped.complete(null));
    ParentWatch.start(System.in, interruption);
    if (parent != null) {
      ParentWatch.start(parent, interruption);
    }
    try (SharedFile shared = SharedFile.open(file, layout, AvailableMemory.bytes());
        ClusterPage page =
            web.address().map(address -> ClusterPage.ofGroup(address, group)).orElse(null)) {
      shared.model().set(HeaderWord.OUTER_GAIN, hasOuterGain ? 1 : 0);
      events.mapped(shared, layout);
      try (GroupNode node = GroupNode.start(settings, layout, shared.model(), () -> {})) {
        if (page != null) {
          tls.settings().ifPresent(page::exportExpiryOf);
          page.follow(node::status, run -> {});
        }
        CompletableFuture.anyOf(node.joined(), stopped).join();
        if (!stopped.isDone()) {
          events.joined(
              node.address(),
              shared.model().get(HeaderWord.SLOT),
              node.joined().join(),
              Optional.ofNullable(page).map(ClusterPage::url));
          hasJoined = true;
        }
        if (CompletableFuture.anyOf(stopped, node.failed()).join() instanceof Throwable fault) {
          throw new CompletionException(fault);
        }
      }
    }
  }

  private GroupSettings settings() {
    Check.argument(bits.matches(AUTO + "|8|16|32"), "bits must be auto, 8, 16 or 32, was %s", bits);
    HostPort own = HostPort.parse(bind, GroupSettings.DEFAULT_PORT);
    return new GroupSettings(
        group,
        own,
        nodes.stream().map(node -> HostPort.parse(node.strip(), own.port())).toList(),
        Duration.ofMillis((long) (joinSeconds * 1000)),
        new MemberSettings(
            minMembers,
            stalenessTarget,
            pushesPerStep,
            bits.equals(AUTO) ? MemberSettings.AUTO_BITS : Integer.parseInt(bits),
            maxLead,
            isEqualWeight),
        transport.choice(),
        transport.mtuBytes(),
        tls.settings(),
        aeronDirectory);
  }
}

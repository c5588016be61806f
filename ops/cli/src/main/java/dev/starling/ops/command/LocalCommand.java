package dev.starling.ops.command;

import dev.starling.check.Check;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.config.Sharding;
import dev.starling.ops.local.LocalCluster;
import dev.starling.ops.local.LocalTrainer;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.resume.RunStorage;
import dev.starling.run.shard.TableWorkers;
import java.nio.file.Path;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling local}: trains one run on a temporary cluster of JVMs on this machine. */
@Command(
    name = "local",
    header = "Trains on a temporary cluster of several JVMs on this machine.",
    description = {
      "",
      "Takes the options of 'starling train'. Each JVM is a node like those of"
          + " 'starling node' and writes its own log to the run directory. All JVMs exit with"
          + " this command.",
      ""
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  starling local --jvms 3 --learners 48",
      "  starling local --jvms 2 --learners 32 --clock paced --update-rate 20 --seconds 30"
    })
public final class LocalCommand extends TrainingCommand {
  static final int MAX_JVMS = 64;

  @Option(
      names = "--jvms",
      paramLabel = "N",
      defaultValue = "2",
      description = "Number of JVMs. Default: ${DEFAULT-VALUE}.")
  private int jvms;

  @Override
  public Integer call() throws InterruptedException {
    Check.within("--jvms", jvms, 1, MAX_JVMS);
    TrainRequest asked =
        options.requestForNodes(
            console,
            RunCommand.LOCAL,
            RunStorage.LOCAL,
            () ->
                Sharding.Machines.of(
                    TableWorkers.NONE, LongStream.of(LocalCluster.Plan.heapBytes(jvms))));
    RunConfig config = asked.config();
    config.requireRealTime();
    config.requireSharedData();
    JvmFlags.require();
    Path driverParent = config.aeronDirectory().orElseGet(EmbeddedDriver::defaultParent);
    TrainRequest request =
        config.followsCluster()
            ? asked.on(() -> LocalCluster.Plan.hardware(jvms, config.lanes(), driverParent))
            : asked;
    LocalCluster.Plan plan =
        LocalCluster.Plan.of(jvms, request.run(), config.lanes(), driverParent);
    plan.notes().forEach(console::note);
    try (LocalTrainer trainer = new LocalTrainer(plan, request, console, interruption)) {
      return newRun(request, trainer).execute().number();
    }
  }
}

package dev.starling.ops.command;

import dev.starling.check.Check;
import dev.starling.config.RunCommand;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.training.Trainer;
import dev.starling.ops.training.VirtualTrainer;
import dev.starling.sim.VirtualOptions;
import dev.starling.sim.VirtualOptionsReader;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine.Command;

/** {@code starling simulate}: runs the same training as {@code train}, but in virtual time. */
@Command(
    name = "simulate",
    header = "Trains in a deterministic discrete-event simulation, with a configurable network.",
    description = {
      "",
      "Takes the options and configuration file of 'starling train' and writes the same"
          + " kind of run directory. The learners run the same code; only their clocks and"
          + " the network are simulated (virtual time), so the result depends on the"
          + " configuration and not on the machine. The same configuration gives the same"
          + " trace hash everywhere, and the same parameter hash on the same kind of"
          + " processor.",
      "",
      "The keys virtual.*, network.* and machines.* apply only to simulations and set, for example,"
          + " latency, bandwidth and packet loss. churn.mean-up makes learners leave and"
          + " return at random.",
      ""
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  starling simulate --learners 1000 --model softmax --updates 200 --no-baselines",
      "  starling simulate --learners 32 --update-rate 20 --gossip-rate 80 --seconds 60",
      "  starling simulate --set network.latency=exponential:0.02 --set network.loss=0.1",
      "  starling simulate --seconds 60 --set churn.mean-up=20s --set churn.mean-down=5s",
      "",
      "Ctrl-C stops training and writes the results. A second Ctrl-C exits immediately.",
      "List all configuration keys with: starling config"
    })
public final class SimulateCommand extends TrainingCommand {

  @Override
  public Integer call() throws InterruptedException {
    Check.argument(
        !options.isResume(),
        "--resume does not apply to starling simulate; to repeat a simulated run, use starling replay");
    TrainRequest request = options.request(console, RunCommand.SIMULATE);
    VirtualOptions virtual = VirtualOptionsReader.read(request.config().virtual(), request.run());
    Trainer trainer =
        new VirtualTrainer(request, virtual, console, interruption, SystemNanoClock.INSTANCE);
    return newRun(request, trainer).execute().number();
  }
}

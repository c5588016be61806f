package dev.starling.ops.command;

import dev.starling.ops.options.TrainOptions;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.training.Trainer;
import dev.starling.ops.training.TrainingRun;
import dev.starling.ops.web.RunPage;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that makes a run, and so takes the options that set a run's configuration keys. */
public abstract class TrainingCommand extends BaseCommand implements Callable<Integer> {
  @Mixin TrainOptions options;

  final TrainingRun newRun(TrainRequest request, Trainer trainer) {
    return new TrainingRun(
        request,
        trainer,
        () -> RunPage.open(request, console, interruption),
        console,
        interruption);
  }
}

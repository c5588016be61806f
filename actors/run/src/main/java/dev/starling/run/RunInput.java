package dev.starling.run;

import dev.starling.data.ShareableText;
import dev.starling.data.SourceSpec;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The inputs that a node opens for a run. A failure to open one gets a {@link ShareableText} that
 * names the input as the submitter wrote it, so the submitter can act without seeing its content.
 */
enum RunInput {
  DATA(
      run -> "data.source = " + SourceSpec.displayName(run.data().source().text()),
      "the data cannot be read; every node needs the same data as the submitter, at that path or in its --data directory, unless the run has --send-data"),
  OWN_DATA(
      run -> "its own data (node --data)",
      "they cannot be read, or do not match the columns and classes of the run's held-out data"),
  SPLIT(
      run -> "data.split = " + run.data().split(),
      "the node's samples cannot be partitioned this way; use fewer learners or another split"),
  MODEL(
      run -> "run.model = " + run.model(),
      "the model cannot be built; every node needs the same network file, or the same classes on"
          + " its class path, as the submitter"),
  TOPOLOGY(
      run -> "run.topology = " + run.topology(),
      "the graph cannot be built; every node needs the same edge file as the submitter"),
  STARTING_MODEL(
      run -> "run.from = " + run.from(),
      "the saved model cannot be used; every node needs the same model at that path as the"
          + " submitter");

  // Method references and lambdas without state are immutable.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Function<RunDescription, String> label;

  private final String advice;

  RunInput(Function<RunDescription, String> label, String advice) {
    this.label = label;
    this.advice = advice;
  }

  /** Runs {@code opening}, and rethrows its exception with this input named in it. */
  <T> T open(RunDescription run, Supplier<T> opening) {
    try {
      return opening.get();
    } catch (RuntimeException fault) {
      throw ShareableText.attachInput(fault, label.apply(run), advice);
    }
  }
}

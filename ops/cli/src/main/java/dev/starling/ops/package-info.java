/**
 * The {@code starling} command-line program: its main class and its registry of subcommands.
 *
 * <p>This package and its subpackages wire the components together. A run passes through {@code
 * TrainCommand} or {@code SimulateCommand}, {@code TrainingRun} (which sequences the phases), a
 * {@code Trainer} (in real or virtual time), its {@code Outcome} (which maps measurements to the
 * documented keys) and {@code ResultFiles} (the run directory). Results go to standard output and
 * everything else to standard error. Every failure becomes one line and an {@code ExitCode}.
 *
 * <p>Main subpackages, some of them in sibling modules:
 *
 * <ul>
 *   <li>{@code command}: one class per subcommand, such as {@code TrainCommand}
 *   <li>{@code options}: command-line options and their translation into requests
 *   <li>{@code training}: one training run, wherever its learners run
 *   <li>{@code results}: the files that a run writes to its directory
 *   <li>{@code resume}: resuming stopped runs
 *   <li>{@code onnx}: ONNX export of saved models
 *   <li>{@code predict}: inference with a saved model
 *   <li>{@code nodes}: long-running clusters: starting a node, querying status, stopping
 *   <li>{@code local}: a cluster of JVMs on this machine
 *   <li>{@code doctor}, {@code bench}: preflight checks and benchmarks of this machine
 *   <li>{@code terminal}: terminal output
 *   <li>{@code process}, {@code launch}: exit codes, signals, logging, memory and versions
 * </ul>
 */
package dev.starling.ops;

/**
 * The program {@code starling}: its main class, and the commands that it knows.
 *
 * <p>The parts are put together here, and only here is the time of day read. A run goes through
 * {@code TrainCommand} or {@code SimulateCommand}, {@code TrainingRun} (the order of things), a
 * {@code Trainer} (in real or in virtual time), its {@code Outcome} (measurements to documented
 * keys) and {@code ResultFiles} (the run directory). Results go to standard output, everything else
 * to standard error; whatever goes wrong becomes one line and an {@code ExitCode}.
 *
 * <p>The rooms:
 *
 * <ul>
 *   <li>{@code command}: a class for each command, {@code starling train} in {@code TrainCommand}
 *   <li>{@code options}: what can be typed behind a command, and what it asks for
 *   <li>{@code training}: one training run, wherever its learners train
 *   <li>{@code results}: what a run leaves in its directory
 *   <li>{@code resume}: runs that were stopped, and what is needed to go on with them
 *   <li>{@code onnx}: saved models for other programs
 *   <li>{@code predict}: what a saved model says of rows
 *   <li>{@code nodes}: standing clusters: starting a node, asking how they stand, stopping them
 *   <li>{@code local}: several JVMs on this machine
 *   <li>{@code doctor}, {@code bench}: whether this machine is fit, and how fast it is
 *   <li>{@code terminal}: where text goes
 *   <li>{@code process}: exit codes, signals, logs, memory and version of this process
 * </ul>
 */
package dev.starling.ops;

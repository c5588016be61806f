/**
 * The directory that a run leaves: its file names, its lock, and the tables of learners, partitions
 * and links that are written into it.
 *
 * <p>{@link dev.starling.rundir.RunDirectory} names the files:
 *
 * <table>
 * <caption>The run directory</caption>
 * <tr><td>{@code config.conf}</td><td>the configuration as the run resolved it</td></tr>
 * <tr><td>{@code versions.txt}</td><td>of Starling, Java and the libraries; the seed</td></tr>
 * <tr><td>{@code split.txt}</td><td>which learner has how much of which class</td></tr>
 * <tr><td>{@code metrics.csv}</td><td>a row per sample of the running run</td></tr>
 * <tr><td>{@code metrics-columns.csv}</td><td>name, unit and meaning of its columns</td></tr>
 * <tr><td>{@code summary.json}</td><td>the result: a {@link dev.starling.summary.RunSummary}</td></tr>
 * <tr><td>{@code models/LEARNER.npy}</td><td>each learner's parameters, float32</td></tr>
 * <tr><td>{@code model.npy}</td><td>those of the learner of median validation accuracy</td></tr>
 * <tr><td>{@code model.json}</td><td>what their numbers mean, and all that was learnt of the
 * data</td></tr>
 * <tr><td>{@code model.dl4j.zip}</td><td>the model as DL4J writes it, where it is DL4J's</td></tr>
 * <tr><td>{@code model.onnx}</td><td>{@code model.npy} and {@code model.json} in one, for other
 * programs</td></tr>
 * <tr><td>{@code plots/NAME.svg}, {@code .png}</td><td>the curves and the split</td></tr>
 * <tr><td>{@code report.html}</td><td>all of it for people, in one file</td></tr>
 * </table>
 */
package dev.starling.rundir;

/**
 * The output directory of a run: its file names, its lock, and the tables of learners, partitions
 * and links that are written into it.
 *
 * <p>{@link dev.starling.rundir.RunDirectory} names the files:
 *
 * <table>
 * <caption>The run directory</caption>
 * <tr><td>{@code config.conf}</td><td>the resolved configuration</td></tr>
 * <tr><td>{@code versions.txt}</td><td>Starling, Java and library versions; the seed</td></tr>
 * <tr><td>{@code split.txt}</td><td>sample counts per learner and class</td></tr>
 * <tr><td>{@code metrics.csv}</td><td>time series, one row per measurement</td></tr>
 * <tr><td>{@code metrics-columns.csv}</td><td>name, unit and meaning of its columns</td></tr>
 * <tr><td>{@code summary.json}</td><td>the result: a {@link dev.starling.summary.RunSummary}</td></tr>
 * <tr><td>{@code models/LEARNER.npy}</td><td>each learner's parameters, float32</td></tr>
 * <tr><td>{@code model.npy}</td><td>parameters of the learner with the median validation
 * accuracy</td></tr>
 * <tr><td>{@code model.json}</td><td>model metadata, and the schema and preprocessing fitted to the
 * data</td></tr>
 * <tr><td>{@code model.pt}</td><td>the {@code state_dict} of a PyTorch model</td></tr>
 * <tr><td>{@code model.dl4j.zip}</td><td>the model in DL4J's format, for DL4J networks</td></tr>
 * <tr><td>{@code model.onnx}</td><td>ONNX export that combines {@code model.npy} and
 * {@code model.json}</td></tr>
 * <tr><td>{@code plots/NAME.svg}, {@code .png}</td><td>the curves and the partitioning</td></tr>
 * <tr><td>{@code report.html}</td><td>single-file report of all the above</td></tr>
 * </table>
 */
package dev.starling.rundir;

/**
 * Tables whose reading and rows are divided among the nodes of a run.
 *
 * <p>A run makes these passes over the files, each of which reports its own progress from 0 %:
 *
 * <ol>
 *   <li>Each node reads all files for a checksum, and text files once more to detect their
 *       encoding.
 *   <li>With {@code holdout-by}, the submitter reads that column. It also checks all rows of the
 *       files of {@code validation} and {@code test}, of which every machine keeps only a sample.
 *   <li>The nodes divide the survey, and the submitter merges their statistics into the schema.
 *       Under {@code local} and {@code --resume}, or if no node has the files yet, the submitter
 *       surveys alone. In a run that continues a model, the rows are checked against the model's
 *       schema, and new categories are counted in the sample.
 *   <li>The submitter sends its sample to the nodes. They read it in a pass of their own if it
 *       exceeds 16 MB, if they join later, and under {@code local} and {@code --resume}.
 *   <li>Each node decodes all files on all its cores, and keeps its learners' rows. Sample weights
 *       have a mean of 1 over all training rows, and take 12 bytes per row meanwhile.
 *   <li>The nodes divide the test of the saved model.
 * </ol>
 *
 * <p>A whole table counts as fitting a heap if its rows and 48 MB take at most three quarters of
 * it.
 *
 * <p>The submitter's <em>sample</em> has at most about 10,000 training, 20,000 validation and
 * 10,000 test rows. It serves for validation, for medians, and for the detection of heavy tails.
 * The categories come from all training rows. The survey is divided by part files or by Parquet's
 * row groups, so a single text file is surveyed by one node.
 *
 * <p>{@code holdout-by} assigns a group by its hash, without stratifying, and cuts a time at the
 * quantiles of about 100,000 rows. If the number of test rows times the number of classes exceeds
 * about 5 million, the scores per class and the AUC use an evenly spaced subset of the test rows.
 *
 * <p>When a node is lost, its learners load their rows on the other nodes, which go on training.
 * After a join, learners change their nodes only to balance the load. If such a learner's rows do
 * not fit on the new node, the learner stays where it is, and the run says so.
 */
package dev.starling.run.shard;

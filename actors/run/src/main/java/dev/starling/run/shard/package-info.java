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
 */
package dev.starling.run.shard;

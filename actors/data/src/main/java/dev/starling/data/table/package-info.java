/**
 * The loaders of tables: {@link dev.starling.data.table.TableFile} for a whole table, {@link
 * dev.starling.data.table.TableScan} for a sharded one, and {@link
 * dev.starling.data.table.TableRows} for inference. They share the steps in the subpackages {@code
 * format}, {@code block}, {@code survey} and {@code encoding}.
 *
 * <p>The target is the last column unless {@code target=} selects another by name or number. Text
 * targets, or a few repeating integers, mean classification; anything else means regression.
 * Ambiguous targets are rejected until {@code task=classification}, {@code task=regression} or
 * {@code classes=K} is given.
 *
 * <h2>The path of a table</h2>
 *
 * <p>{@code TableKeys} adds the {@code data} keys to {@code data.source} as options. The result is
 * a {@code SourceSpec}, which a run's description holds, and which travels between nodes as a
 * record. On each machine, a {@code DataSource} finds the files, and determines once their format
 * and whether they are one table, part files or the tables of clients. {@code DataSources} then
 * reads them:
 *
 * <pre>
 *   CSV, JSON lines, ARFF, Parquet, part files, the tables of clients
 *     │  table.format: TableInput infers the format, and decodes on all cores
 *     ▼
 *   ColumnBlock ──► table.survey: TableSurvey counts numbers, dates and categories
 *     │                 │
 *     │  table.encoding: TableColumns chooses the features, or ColumnMatch finds those of a model
 *     ▼
 *   SampleBlock ──► sample: SampleReader fits the scales and medians of the DataSchema
 *     │                 │
 *     │  preprocessing: CompactRows scales the values, and stores them row by row
 *     ▼
 *   DataSet: one float per number or category
 * </pre>
 *
 * <p>A {@code ColumnBlock} has up to half a million cells, or two million if it is wide, and four
 * times as many where Parquet's dictionaries are small. Each of its columns is a dictionary of
 * typed values or texts, and a 16-bit code per row. Dates are parsed, categories looked up and
 * numbers scaled once per dictionary entry.
 *
 * <ul>
 *   <li>{@code TableFile} serves {@code train} and {@code evaluate}, and keeps its blocks in a
 *       {@code BlockStore} for the passes that follow the split.
 *   <li>{@code TableScan} streams its blocks from a {@code ChunkedTable}. {@code SplitPoints} and
 *       {@code RowLottery} select the rows, and each node's {@code ScanSurvey} is merged with the
 *       others.
 *   <li>{@code TableRows} streams its blocks, with their original cells.
 *   <li>{@code MappedTable} translates the blocks of a site's table by the mapping in {@code
 *       site.conf}.
 * </ul>
 *
 * <h2>Surveys</h2>
 *
 * <p>Whole, sharded and site tables are surveyed by the same two classes of {@code table.survey},
 * and both can be merged. {@code TableSurvey} gathers the evidence for the columns' types. A {@code
 * ColumnSummary} holds the moments or the category counts of one typed column, and the schema's
 * scales and categories are fitted to it.
 *
 * <ul>
 *   <li>The summaries of a whole table cover the training rows, in passes after the split, and are
 *       never merged.
 *   <li>Those of a sharded table cover the training rows, in the pass of the {@code TableSurvey},
 *       and are merged in the order of the chunks.
 *   <li>Those of a site cover all rows. The site releases only what {@code schema.ColumnStatistics}
 *       allows, and {@code SchemaMerge} merges that in the order of the sites' names.
 * </ul>
 *
 * <h2>Threads and types</h2>
 *
 * <p>Threads share delimited text in pieces, which {@code TextCutter} ends between rows, and a
 * Parquet row group by its columns. Decompressing text, and parsing JSON lines, ARFF, text
 * delimited by spaces and standard input take one thread. For statistics, threads divide the
 * columns and see the rows in order. No result therefore depends on the number of threads or the
 * size of the blocks.
 *
 * <p>Parquet's numbers, dates and timestamps stay binary. {@code CellReader} keeps as text only
 * what 64 bits do not hold exactly, such as a decimal with 18 places. A float32 takes the value of
 * its shortest decimal, as in CSV. {@code CommonTypes} gives the files of one table the same
 * spellings and units.
 */
package dev.starling.data.table;

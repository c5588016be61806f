/**
 * Statistics over a table's blocks, from which the types of its columns are inferred, and to which
 * a schema is fitted. The statistics of several machines or sites can be merged.
 */
package dev.starling.data.table.survey;

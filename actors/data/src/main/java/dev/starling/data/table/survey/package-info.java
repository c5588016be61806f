/**
 * Statistics over a table's blocks, from which the types of its columns are inferred. The surveys
 * of several machines can be merged.
 */
package dev.starling.data.table.survey;

/**
 * Blocks of dictionary-encoded columns: the form into which every format is decoded, and from which
 * statistics and features are computed.
 */
package dev.starling.data.table.block;

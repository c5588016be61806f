/**
 * Tables that stay on their nodes ({@code data.placement = local}): the mergeable summaries that a
 * node returns, and the schema and the embeddings that follow from them.
 */
package dev.starling.run.local;

/**
 * Tables that stay on their nodes ({@code data.placement = local}): the mergeable summaries that a
 * node returns, from which the schema and the embeddings follow.
 */
package dev.starling.run.local;

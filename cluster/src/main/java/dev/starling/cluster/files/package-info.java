/**
 * Transfers files over the control plane, so that neither the submitter nor the nodes need a shared
 * file system. The machine that lacks a file always pulls it.
 *
 * <p>A node that lacks one of a run's {@code Attachments}, or has another version of it, fetches
 * the file from the submitter or from another node of the run. Python code is among them. A node
 * that refuses code does so in {@code NodeFiles.open}, through which it opens every run.
 *
 * <p>With {@code --send-data}, a node downloads the files of {@code --data}, {@code --validation}
 * and {@code --test} unless it has them with the same SHA-256 checksums. Of a folder or a glob,
 * only the files that the run reads are sent. Every node gets all files, also of a sharded table,
 * and a node that joins later gets them from another node. Each node has its own subfolder in the
 * cache, which outlasts a restart. The node deletes an incomplete copy. A node that a program
 * embeds accepts no sent data.
 *
 * <p>With {@code --share-data}, the submitter downloads the data, and the files of {@code
 * --validation}, {@code --test} and {@code --schema} if it lacks them too. Each version of the data
 * is copied once, in full, and {@code --resume} fetches deleted data again. The cache of sent data
 * is never served.
 */
package dev.starling.cluster.files;

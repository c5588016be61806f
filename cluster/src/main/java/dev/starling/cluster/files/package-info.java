/**
 * Transfers files over the control plane, so that neither the submitter nor the nodes need a shared
 * file system. The machine that lacks a file always pulls it.
 */
package dev.starling.cluster.files;

/** Reads LIBSVM's text format, for training and for inference. */
package dev.starling.data.libsvm;

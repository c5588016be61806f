/** The request for one training run, as the command line and the Java API state it. */
package dev.starling.ops.request;

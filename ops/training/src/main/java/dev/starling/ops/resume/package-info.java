/**
 * Going on with a run that was stopped, or that somebody else has begun: what its directory says of
 * it, and what of it can be used.
 */
package dev.starling.ops.resume;

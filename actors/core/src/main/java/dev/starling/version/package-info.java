/**
 * Version vectors, which track the updates of each learner that a model contains.
 *
 * <p>A {@link dev.starling.version.Version} counts the updates of one learner, {@link
 * dev.starling.version.Origins} are the tracked learners, and a {@link
 * dev.starling.version.VersionVector} holds one version for each of them. The vector is sent with
 * the model.
 */
package dev.starling.version;

/**
 * Which updates of which learners are mixed into a model.
 *
 * <p>A {@link dev.starling.version.Version} counts the updates of one learner, {@link
 * dev.starling.version.Origins} are the learners that are counted, and a {@link
 * dev.starling.version.VersionVector} holds one version for each of them. It travels with the
 * model.
 */
package dev.starling.version;

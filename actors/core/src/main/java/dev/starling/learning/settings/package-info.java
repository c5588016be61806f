/**
 * Immutable settings of a learner, collected in {@link
 * dev.starling.learning.settings.LearnerSettings}.
 */
package dev.starling.learning.settings;

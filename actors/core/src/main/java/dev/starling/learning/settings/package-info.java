/**
 * What a learner is told to do, the same for all learners of a run: {@link
 * dev.starling.learning.settings.LearnerSettings}.
 */
package dev.starling.learning.settings;

package dev.starling.cluster.measure;

/** The updates that a learner has made in all its incarnations. */
public record LearnerUpdates(int learner, long updates) {}

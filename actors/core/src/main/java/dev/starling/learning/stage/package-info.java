/**
 * Stages: a model that is cut between its layers, so that several learners hold one copy of it and
 * train it as a pipeline, as Ravnest does (see {@link
 * dev.starling.learning.stage.MicroBatchScheduler}).
 *
 * <pre>
 *   learner 0        learner 1        learner 2          one cluster: one copy of the model
 *   ┌────────┐ pass ┌────────┐ pass ┌────────┐
 *   │ layers ├─────▶│ layers ├─────▶│ layers │ loss
 *   │  of θ  │◀─────┤  of θ  │◀─────┤  of θ  │
 *   └───┬────┘ grad └───┬────┘ grad └───┬────┘
 *       ▼ gossip        ▼               ▼                with the like stage of other clusters
 * </pre>
 */
package dev.starling.learning.stage;

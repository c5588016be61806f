/**
 * Pipeline parallelism: a model is split between its layers into stages, so that several learners
 * hold one replica and train it as a pipeline, as in Ravnest (see {@link
 * dev.starling.learning.stage.MicroBatchScheduler}).
 *
 * <pre>
 *   learner 0        learner 1        learner 2          one replica of the model (a "cluster")
 *   ┌────────┐ pass ┌────────┐ pass ┌────────┐
 *   │ layers ├─────▶│ layers ├─────▶│ layers │ loss
 *   │  of θ  │◀─────┤  of θ  │◀─────┤  of θ  │
 *   └───┬────┘ grad └───┬────┘ grad └───┬────┘
 *       ▼ gossip        ▼               ▼                with the same stage of other replicas
 * </pre>
 */
package dev.starling.learning.stage;

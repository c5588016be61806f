/**
 * The deterministic discrete-event simulator, the second host of the learner. The same seed gives
 * the same run, and virtual time passes as fast as events can be computed.
 *
 * <pre>
 *   VirtualRun        a run from its description to its scores
 *     VirtualCluster  the event queue, and a VirtualSlot for each learner
 *       FaultyNetwork   latency, bandwidth, loss, duplication, reordering, partitions
 *       MachineExchanges   the exchanges between machines, over FrameStreams
 *       ChurnQueue      joins, departures and speed changes, and their detection by peers
 *     StalenessMeter, Scoring   measure what a node measures, for the shared ReportAggregator
 * </pre>
 *
 * <p><b>One learner.</b> {@link dev.starling.learning.Learner} makes all decisions here as it does
 * on a node: mixing, versions, gossip rate and both clocks. This package delivers inputs and
 * performs effects. {@link dev.starling.recording.InputReplay} verifies this: the inputs recorded
 * on either host, fed to a fresh learner, give the same effects and bit-equal parameters.
 *
 * <p><b>Time.</b> Virtual nanoseconds from 0. With a paced clock, computing takes no time; with a
 * natural one, a mini-batch takes the time in {@link dev.starling.sim.VirtualOptions}. Measuring
 * takes no time. A speed factor scales the time between a learner's updates.
 *
 * <p><b>Network.</b> An instant push is mixed from its source's own memory. Any other is copied,
 * frame by frame as it leaves. {@link dev.starling.run.NetworkOptions} documents the options. A
 * frame that is due to leave after its source has diverged is withheld.
 *
 * <p><b>Determinism.</b> Each use and learner has its own named random stream, so enabling an
 * option shifts no other draws. Events of one instant have a fixed order. {@link
 * dev.starling.sim.TraceHash} compares times, peers and versions between runs on any machine; the
 * parameter hash of a {@link dev.starling.sim.VirtualOutcome} compares every bit of every model,
 * for one BLAS kernel.
 *
 * <p><b>Speed.</b> A run uses one thread. A few hundred learners fit into the cache; with
 * thousands, {@link dev.starling.sim.PrefetchScheduler} prefetches those that wake next.
 */
package dev.starling.sim;

/**
 * The decisions of one member of a group of external learners, for both hosts. No class here reads
 * a clock, starts a thread or opens a socket.
 *
 * <p>A group has no coordinator and needs no majority. Each member sends its whole state to every
 * other in a heartbeat, and derives its slot, its rank and its part in the final consensus from
 * what it hears. A host drives two objects, each of which may have its own thread:
 *
 * <pre>
 *   Roster    who is alive; sends through a HeartbeatPort, and yields a GroupView
 *   Member    the duty cycle, given that view and the time; sends through a ModelPort
 *     MemberLifecycle   slot, joining (DonorChoice) and the final Consensus, both by ModelFetch
 *     ModelAnswers      the whole model, for peers that fetch it
 *     MemberExchange    the paired exchange, at the ExchangeRate and within the ProcessorBudget
 *     PeerSpeeds        who is how much faster, for equal weights and for catching up
 *     ModelPrecedence   whose model must be copied rather than averaged
 *     ModelHealth       whether the own model has diverged, and when it is replaced
 *     GroupProgress     the training that is in the model
 *     GroupEnd          who saves, and whether a restarted member is too late
 *     ModelAge          how advanced the model is
 *     MemberGauges      what the trainer reads about its group
 * </pre>
 *
 * <h2>Exchanges</h2>
 *
 * <p>The model is cut into up to four fragments. The fragments take turns, and each has its own
 * peers.
 *
 * <p>The controller that sets the rate of exchanges in a run also sets it here, with the trainer's
 * steps as its clock. With n members and the staleness target S, a member begins H(n−1)/(2·S)
 * exchanges of the whole model per step, where H is the harmonic number. The controller corrects
 * that rate by the measured staleness. A member sends no requests while exchanges have taken more
 * than a tenth of its time.
 *
 * <p>Each fragment has one request open at a time, so a slow link lowers the rate and queues
 * nothing. Sender and receiver both check the values, and a diverged member exchanges nothing.
 *
 * <h2>Joining and catching up</h2>
 *
 * <p>The <em>age</em> of a model is a Lamport clock of optimizer steps. Averaging with a model of
 * much lower age would undo half of what the other has learned. In these cases, a member therefore
 * copies the model of the highest age instead:
 *
 * <ul>
 *   <li>The member is new.
 *   <li>Its model has another Origin, such as another checkpoint.
 *   <li>Its model is more than 32 steps behind, at a first meeting or after an absence such as a
 *       long evaluation.
 * </ul>
 *
 * <p>If members start together with equal ages, loaded weights are taken before fresh ones, and
 * otherwise the first member's. A member that copies a model keeps its optimizer state. A new
 * member counts its steps from the group's progress. If the network was split and both parts of the
 * group have trained meanwhile, their models are averaged.
 *
 * <h2>Final consensus</h2>
 *
 * <p>Once all live members have finished, one of them averages their models in full precision, and
 * the others copy the result. No member returns from {@code finish} before all have the result.
 * Each member can pass the result on, so the member that computed it may die. A diverged model is
 * left out of the mean, and so is a member that has given up waiting. Each part of a split group
 * reaches its own consensus.
 */
package dev.starling.group;
